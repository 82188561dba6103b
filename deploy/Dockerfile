# One Chronik node. Run from the repository root:
#
#   docker build --tag chronik --file deploy/Dockerfile .
#   docker run --hostname chronik --publish 9092:9092 --volume chronik:/var/lib/chronik chronik
#
# Configure it with variables: KAFKA_NUM_PARTITIONS=3 sets num.partitions=3. deploy/compose.yaml runs three nodes.

# The package has no native code, so a build for several platforms runs this stage once, without emulation.
FROM --platform=$BUILDPLATFORM node:26-slim AS pack
WORKDIR /src
COPY . .
# Packing also builds the package.
RUN mkdir /packed && npm pack --pack-destination /packed

FROM node:26-slim AS install
COPY --from=pack /packed /packed
RUN npm install --global --prefix /opt/chronik --ignore-scripts --no-audit --no-fund /packed/chronik-*.tgz

FROM node:26-slim
COPY --from=install /opt/chronik /opt/chronik
COPY deploy/docker/server.properties deploy/docker/healthy.mjs /etc/chronik/
COPY deploy/docker/bin /opt/chronik/image
WORKDIR /opt/chronik/image
# A checkout on Windows has no executable files.
RUN chmod 755 ./* && ./install
ENV PATH=/opt/chronik/bin:$PATH:/opt/kafka/bin NODE_ENV=production CHRONIK_IN_IMAGE=1
USER 1000:0
WORKDIR /var/lib/chronik
VOLUME /var/lib/chronik
# Client, controller and admin ports. The admin port binds to loopback unless chronik.admin.host is set.
# The schema registry is off unless KAFKA_CHRONIK_SCHEMA_REGISTRY_LISTENER=0.0.0.0:8081 is set.
EXPOSE 9092 9192 9292 8081
HEALTHCHECK --interval=10s --timeout=5s --start-period=2m CMD ["node", "/etc/chronik/healthy.mjs"]
# Exec form, so that the node is process 1 and receives the stop signal.
ENTRYPOINT ["/opt/chronik/image/entrypoint"]
CMD ["start", "/etc/chronik/server.properties"]
