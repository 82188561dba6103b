import type * as $protobuf from "protobufjs";

/** Namespace chronik. */
export namespace chronik {

    /** Namespace metadata. */
    namespace metadata {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a Proposal.
             * @deprecated Use chronik.metadata.v1.Proposal.$Properties instead.
             */
            interface IProposal extends chronik.metadata.v1.Proposal.$Properties {
            }

            /** Represents a Proposal. */
            class Proposal {

                /**
                 * Constructs a new Proposal.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Proposal.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Proposal featureLevel. */
                featureLevel: number;

                /** Proposal proposer. */
                proposer: number;

                /** Proposal incarnation. */
                incarnation: string;

                /** Proposal sequence. */
                sequence: number;

                /** Proposal basisIndex. */
                basisIndex: number;

                /** Proposal registerNode. */
                registerNode?: (chronik.metadata.v1.RegisterNode.$Properties|null);

                /** Proposal fenceNode. */
                fenceNode?: (chronik.metadata.v1.FenceNode.$Properties|null);

                /** Proposal unfenceNode. */
                unfenceNode?: (chronik.metadata.v1.UnfenceNode.$Properties|null);

                /** Proposal createTopic. */
                createTopic?: (chronik.metadata.v1.CreateTopic.$Properties|null);

                /** Proposal deleteTopic. */
                deleteTopic?: (chronik.metadata.v1.DeleteTopic.$Properties|null);

                /** Proposal changeIsr. */
                changeIsr?: (chronik.metadata.v1.ChangeIsr.$Properties|null);

                /** Proposal allocateProducerIds. */
                allocateProducerIds?: (chronik.metadata.v1.AllocateProducerIds.$Properties|null);

                /** Proposal failReplicas. */
                failReplicas?: (chronik.metadata.v1.FailReplicas.$Properties|null);

                /** Proposal createPartitions. */
                createPartitions?: (chronik.metadata.v1.CreatePartitions.$Properties|null);

                /** Proposal electLeaders. */
                electLeaders?: (chronik.metadata.v1.ElectLeaders.$Properties|null);

                /** Proposal alterTopicConfigs. */
                alterTopicConfigs?: (chronik.metadata.v1.AlterTopicConfigs.$Properties|null);

                /** Proposal alterReassignments. */
                alterReassignments?: (chronik.metadata.v1.AlterReassignments.$Properties|null);

                /** Proposal seatNode. */
                seatNode?: (chronik.metadata.v1.SeatNode.$Properties|null);

                /** Proposal unregisterNode. */
                unregisterNode?: (chronik.metadata.v1.UnregisterNode.$Properties|null);

                /** Proposal setFeatureLevel. */
                setFeatureLevel?: (chronik.metadata.v1.SetFeatureLevel.$Properties|null);

                /** Proposal offerReplicas. */
                offerReplicas?: (chronik.metadata.v1.OfferReplicas.$Properties|null);

                /** Proposal changeIsrs. */
                changeIsrs?: (chronik.metadata.v1.ChangeIsrs.$Properties|null);

                /** Proposal setDiskFull. */
                setDiskFull?: (chronik.metadata.v1.SetDiskFull.$Properties|null);

                /** Proposal alterNodeConfigs. */
                alterNodeConfigs?: (chronik.metadata.v1.AlterNodeConfigs.$Properties|null);

                /** Proposal alterAccess. */
                alterAccess?: (chronik.metadata.v1.AlterAccess.$Properties|null);

                /** Proposal alterGroupConfigs. */
                alterGroupConfigs?: (chronik.metadata.v1.AlterGroupConfigs.$Properties|null);

                /** Proposal repairReplica. */
                repairReplica?: (chronik.metadata.v1.RepairReplica.$Properties|null);

                /** Proposal command. */
                command?: ("registerNode"|"fenceNode"|"unfenceNode"|"createTopic"|"deleteTopic"|"changeIsr"|"allocateProducerIds"|"failReplicas"|"createPartitions"|"electLeaders"|"alterTopicConfigs"|"alterReassignments"|"seatNode"|"unregisterNode"|"setFeatureLevel"|"offerReplicas"|"changeIsrs"|"setDiskFull"|"alterNodeConfigs"|"alterAccess"|"alterGroupConfigs"|"repairReplica");

                /**
                 * Encodes the specified Proposal message. Does not implicitly {@link chronik.metadata.v1.Proposal.verify|verify} messages.
                 * @param message Proposal message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Proposal.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Proposal message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Proposal & chronik.metadata.v1.Proposal.$Shape} Proposal
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Proposal & chronik.metadata.v1.Proposal.$Shape;
            }

            namespace Proposal {

                /** Properties of a Proposal. */
                interface $Properties {

                    /** Proposal featureLevel */
                    featureLevel?: (number|null);

                    /** Proposal proposer */
                    proposer?: (number|null);

                    /** Proposal incarnation */
                    incarnation?: (string|null);

                    /** Proposal sequence */
                    sequence?: (number|null);

                    /** Proposal basisIndex */
                    basisIndex?: (number|null);

                    /** Proposal registerNode */
                    registerNode?: (chronik.metadata.v1.RegisterNode.$Properties|null);

                    /** Proposal fenceNode */
                    fenceNode?: (chronik.metadata.v1.FenceNode.$Properties|null);

                    /** Proposal unfenceNode */
                    unfenceNode?: (chronik.metadata.v1.UnfenceNode.$Properties|null);

                    /** Proposal createTopic */
                    createTopic?: (chronik.metadata.v1.CreateTopic.$Properties|null);

                    /** Proposal deleteTopic */
                    deleteTopic?: (chronik.metadata.v1.DeleteTopic.$Properties|null);

                    /** Proposal changeIsr */
                    changeIsr?: (chronik.metadata.v1.ChangeIsr.$Properties|null);

                    /** Proposal allocateProducerIds */
                    allocateProducerIds?: (chronik.metadata.v1.AllocateProducerIds.$Properties|null);

                    /** Proposal failReplicas */
                    failReplicas?: (chronik.metadata.v1.FailReplicas.$Properties|null);

                    /** Proposal createPartitions */
                    createPartitions?: (chronik.metadata.v1.CreatePartitions.$Properties|null);

                    /** Proposal electLeaders */
                    electLeaders?: (chronik.metadata.v1.ElectLeaders.$Properties|null);

                    /** Proposal alterTopicConfigs */
                    alterTopicConfigs?: (chronik.metadata.v1.AlterTopicConfigs.$Properties|null);

                    /** Proposal alterReassignments */
                    alterReassignments?: (chronik.metadata.v1.AlterReassignments.$Properties|null);

                    /** Proposal seatNode */
                    seatNode?: (chronik.metadata.v1.SeatNode.$Properties|null);

                    /** Proposal unregisterNode */
                    unregisterNode?: (chronik.metadata.v1.UnregisterNode.$Properties|null);

                    /** Proposal setFeatureLevel */
                    setFeatureLevel?: (chronik.metadata.v1.SetFeatureLevel.$Properties|null);

                    /** Proposal offerReplicas */
                    offerReplicas?: (chronik.metadata.v1.OfferReplicas.$Properties|null);

                    /** Proposal changeIsrs */
                    changeIsrs?: (chronik.metadata.v1.ChangeIsrs.$Properties|null);

                    /** Proposal setDiskFull */
                    setDiskFull?: (chronik.metadata.v1.SetDiskFull.$Properties|null);

                    /** Proposal alterNodeConfigs */
                    alterNodeConfigs?: (chronik.metadata.v1.AlterNodeConfigs.$Properties|null);

                    /** Proposal alterAccess */
                    alterAccess?: (chronik.metadata.v1.AlterAccess.$Properties|null);

                    /** Proposal alterGroupConfigs */
                    alterGroupConfigs?: (chronik.metadata.v1.AlterGroupConfigs.$Properties|null);

                    /** Proposal repairReplica */
                    repairReplica?: (chronik.metadata.v1.RepairReplica.$Properties|null);

                    /** Proposal command */
                    command?: ("registerNode"|"fenceNode"|"unfenceNode"|"createTopic"|"deleteTopic"|"changeIsr"|"allocateProducerIds"|"failReplicas"|"createPartitions"|"electLeaders"|"alterTopicConfigs"|"alterReassignments"|"seatNode"|"unregisterNode"|"setFeatureLevel"|"offerReplicas"|"changeIsrs"|"setDiskFull"|"alterNodeConfigs"|"alterAccess"|"alterGroupConfigs"|"repairReplica");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a Proposal. */
                type $Shape = {
                  featureLevel?: number|null;
                  proposer?: number|null;
                  incarnation?: string|null;
                  sequence?: number|null;
                  basisIndex?: number|null;
                  registerNode?: chronik.metadata.v1.RegisterNode.$Shape|null;
                  fenceNode?: chronik.metadata.v1.FenceNode.$Shape|null;
                  unfenceNode?: chronik.metadata.v1.UnfenceNode.$Shape|null;
                  createTopic?: chronik.metadata.v1.CreateTopic.$Shape|null;
                  deleteTopic?: chronik.metadata.v1.DeleteTopic.$Shape|null;
                  changeIsr?: chronik.metadata.v1.ChangeIsr.$Shape|null;
                  allocateProducerIds?: chronik.metadata.v1.AllocateProducerIds.$Shape|null;
                  failReplicas?: chronik.metadata.v1.FailReplicas.$Shape|null;
                  createPartitions?: chronik.metadata.v1.CreatePartitions.$Shape|null;
                  electLeaders?: chronik.metadata.v1.ElectLeaders.$Shape|null;
                  alterTopicConfigs?: chronik.metadata.v1.AlterTopicConfigs.$Shape|null;
                  alterReassignments?: chronik.metadata.v1.AlterReassignments.$Shape|null;
                  seatNode?: chronik.metadata.v1.SeatNode.$Shape|null;
                  unregisterNode?: chronik.metadata.v1.UnregisterNode.$Shape|null;
                  setFeatureLevel?: chronik.metadata.v1.SetFeatureLevel.$Shape|null;
                  offerReplicas?: chronik.metadata.v1.OfferReplicas.$Shape|null;
                  changeIsrs?: chronik.metadata.v1.ChangeIsrs.$Shape|null;
                  setDiskFull?: chronik.metadata.v1.SetDiskFull.$Shape|null;
                  alterNodeConfigs?: chronik.metadata.v1.AlterNodeConfigs.$Shape|null;
                  alterAccess?: chronik.metadata.v1.AlterAccess.$Shape|null;
                  alterGroupConfigs?: chronik.metadata.v1.AlterGroupConfigs.$Shape|null;
                  repairReplica?: chronik.metadata.v1.RepairReplica.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ command?: undefined; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "registerNode"; registerNode: chronik.metadata.v1.RegisterNode.$Shape; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "fenceNode"; registerNode?: null; fenceNode: chronik.metadata.v1.FenceNode.$Shape; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "unfenceNode"; registerNode?: null; fenceNode?: null; unfenceNode: chronik.metadata.v1.UnfenceNode.$Shape; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "createTopic"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic: chronik.metadata.v1.CreateTopic.$Shape; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "deleteTopic"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic: chronik.metadata.v1.DeleteTopic.$Shape; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "changeIsr"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr: chronik.metadata.v1.ChangeIsr.$Shape; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "allocateProducerIds"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds: chronik.metadata.v1.AllocateProducerIds.$Shape; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "failReplicas"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas: chronik.metadata.v1.FailReplicas.$Shape; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "createPartitions"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions: chronik.metadata.v1.CreatePartitions.$Shape; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "electLeaders"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders: chronik.metadata.v1.ElectLeaders.$Shape; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "alterTopicConfigs"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs: chronik.metadata.v1.AlterTopicConfigs.$Shape; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "alterReassignments"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments: chronik.metadata.v1.AlterReassignments.$Shape; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "seatNode"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode: chronik.metadata.v1.SeatNode.$Shape; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "unregisterNode"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode: chronik.metadata.v1.UnregisterNode.$Shape; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "setFeatureLevel"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel: chronik.metadata.v1.SetFeatureLevel.$Shape; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "offerReplicas"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas: chronik.metadata.v1.OfferReplicas.$Shape; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "changeIsrs"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs: chronik.metadata.v1.ChangeIsrs.$Shape; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "setDiskFull"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull: chronik.metadata.v1.SetDiskFull.$Shape; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "alterNodeConfigs"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs: chronik.metadata.v1.AlterNodeConfigs.$Shape; alterAccess?: null; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "alterAccess"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess: chronik.metadata.v1.AlterAccess.$Shape; alterGroupConfigs?: null; repairReplica?: null }|{ command?: "alterGroupConfigs"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs: chronik.metadata.v1.AlterGroupConfigs.$Shape; repairReplica?: null }|{ command?: "repairReplica"; registerNode?: null; fenceNode?: null; unfenceNode?: null; createTopic?: null; deleteTopic?: null; changeIsr?: null; allocateProducerIds?: null; failReplicas?: null; createPartitions?: null; electLeaders?: null; alterTopicConfigs?: null; alterReassignments?: null; seatNode?: null; unregisterNode?: null; setFeatureLevel?: null; offerReplicas?: null; changeIsrs?: null; setDiskFull?: null; alterNodeConfigs?: null; alterAccess?: null; alterGroupConfigs?: null; repairReplica: chronik.metadata.v1.RepairReplica.$Shape })
                );
            }

            /**
             * Properties of an Endpoint.
             * @deprecated Use chronik.metadata.v1.Endpoint.$Properties instead.
             */
            interface IEndpoint extends chronik.metadata.v1.Endpoint.$Properties {
            }

            /** Represents an Endpoint. */
            class Endpoint {

                /**
                 * Constructs a new Endpoint.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Endpoint.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Endpoint listener. */
                listener: string;

                /** Endpoint host. */
                host: string;

                /** Endpoint port. */
                port: number;

                /**
                 * Encodes the specified Endpoint message. Does not implicitly {@link chronik.metadata.v1.Endpoint.verify|verify} messages.
                 * @param message Endpoint message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Endpoint.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Endpoint message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Endpoint & chronik.metadata.v1.Endpoint.$Shape} Endpoint
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Endpoint & chronik.metadata.v1.Endpoint.$Shape;
            }

            namespace Endpoint {

                /** Properties of an Endpoint. */
                interface $Properties {

                    /** Endpoint listener */
                    listener?: (string|null);

                    /** Endpoint host */
                    host?: (string|null);

                    /** Endpoint port */
                    port?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Endpoint. */
                type $Shape = chronik.metadata.v1.Endpoint.$Properties;
            }

            /**
             * Properties of a RegisterNode.
             * @deprecated Use chronik.metadata.v1.RegisterNode.$Properties instead.
             */
            interface IRegisterNode extends chronik.metadata.v1.RegisterNode.$Properties {
            }

            /** Represents a RegisterNode. */
            class RegisterNode {

                /**
                 * Constructs a new RegisterNode.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.RegisterNode.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RegisterNode nodeId. */
                nodeId: number;

                /** RegisterNode incarnation. */
                incarnation: string;

                /** RegisterNode directoryId. */
                directoryId: string;

                /** RegisterNode previousNodeEpoch. */
                previousNodeEpoch: number;

                /** RegisterNode endpoints. */
                endpoints: chronik.metadata.v1.Endpoint.$Properties[];

                /** RegisterNode rack. */
                rack?: (string|null);

                /** RegisterNode failed. */
                failed: chronik.metadata.v1.TopicPartitions.$Properties[];

                /** RegisterNode controller. */
                controller?: (chronik.metadata.v1.Endpoint.$Properties|null);

                /** RegisterNode electionTerms. */
                electionTerms?: (chronik.metadata.v1.ElectionTerms.$Properties|null);

                /** RegisterNode unsynced. */
                unsynced: chronik.metadata.v1.UnsyncedReplica.$Properties[];

                /** RegisterNode stoppedIncarnation. */
                stoppedIncarnation?: (string|null);

                /** RegisterNode directoryStarts. */
                directoryStarts: number;

                /** RegisterNode earlierDirectoryIds. */
                earlierDirectoryIds: string[];

                /** RegisterNode machine. */
                machine: number;

                /**
                 * Encodes the specified RegisterNode message. Does not implicitly {@link chronik.metadata.v1.RegisterNode.verify|verify} messages.
                 * @param message RegisterNode message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.RegisterNode.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RegisterNode message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.RegisterNode & chronik.metadata.v1.RegisterNode.$Shape} RegisterNode
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.RegisterNode & chronik.metadata.v1.RegisterNode.$Shape;
            }

            namespace RegisterNode {

                /** Properties of a RegisterNode. */
                interface $Properties {

                    /** RegisterNode nodeId */
                    nodeId?: (number|null);

                    /** RegisterNode incarnation */
                    incarnation?: (string|null);

                    /** RegisterNode directoryId */
                    directoryId?: (string|null);

                    /** RegisterNode previousNodeEpoch */
                    previousNodeEpoch?: (number|null);

                    /** RegisterNode endpoints */
                    endpoints?: (chronik.metadata.v1.Endpoint.$Properties[]|null);

                    /** RegisterNode rack */
                    rack?: (string|null);

                    /** RegisterNode failed */
                    failed?: (chronik.metadata.v1.TopicPartitions.$Properties[]|null);

                    /** RegisterNode controller */
                    controller?: (chronik.metadata.v1.Endpoint.$Properties|null);

                    /** RegisterNode electionTerms */
                    electionTerms?: (chronik.metadata.v1.ElectionTerms.$Properties|null);

                    /** RegisterNode unsynced */
                    unsynced?: (chronik.metadata.v1.UnsyncedReplica.$Properties[]|null);

                    /** RegisterNode stoppedIncarnation */
                    stoppedIncarnation?: (string|null);

                    /** RegisterNode directoryStarts */
                    directoryStarts?: (number|null);

                    /** RegisterNode earlierDirectoryIds */
                    earlierDirectoryIds?: (string[]|null);

                    /** RegisterNode machine */
                    machine?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RegisterNode. */
                type $Shape = chronik.metadata.v1.RegisterNode.$Properties;
            }

            /**
             * Properties of an UnsyncedReplica.
             * @deprecated Use chronik.metadata.v1.UnsyncedReplica.$Properties instead.
             */
            interface IUnsyncedReplica extends chronik.metadata.v1.UnsyncedReplica.$Properties {
            }

            /** Represents an UnsyncedReplica. */
            class UnsyncedReplica {

                /**
                 * Constructs a new UnsyncedReplica.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.UnsyncedReplica.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** UnsyncedReplica topicId. */
                topicId: Uint8Array;

                /** UnsyncedReplica partition. */
                partition: number;

                /** UnsyncedReplica endOffset. */
                endOffset: number;

                /**
                 * Encodes the specified UnsyncedReplica message. Does not implicitly {@link chronik.metadata.v1.UnsyncedReplica.verify|verify} messages.
                 * @param message UnsyncedReplica message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.UnsyncedReplica.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an UnsyncedReplica message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.UnsyncedReplica & chronik.metadata.v1.UnsyncedReplica.$Shape} UnsyncedReplica
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.UnsyncedReplica & chronik.metadata.v1.UnsyncedReplica.$Shape;
            }

            namespace UnsyncedReplica {

                /** Properties of an UnsyncedReplica. */
                interface $Properties {

                    /** UnsyncedReplica topicId */
                    topicId?: (Uint8Array|null);

                    /** UnsyncedReplica partition */
                    partition?: (number|null);

                    /** UnsyncedReplica endOffset */
                    endOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an UnsyncedReplica. */
                type $Shape = chronik.metadata.v1.UnsyncedReplica.$Properties;
            }

            /**
             * Properties of an ElectionTerms.
             * @deprecated Use chronik.metadata.v1.ElectionTerms.$Properties instead.
             */
            interface IElectionTerms extends chronik.metadata.v1.ElectionTerms.$Properties {
            }

            /** Represents an ElectionTerms. */
            class ElectionTerms {

                /**
                 * Constructs a new ElectionTerms.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.ElectionTerms.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ElectionTerms minInsyncReplicas. */
                minInsyncReplicas: number;

                /**
                 * Encodes the specified ElectionTerms message. Does not implicitly {@link chronik.metadata.v1.ElectionTerms.verify|verify} messages.
                 * @param message ElectionTerms message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.ElectionTerms.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ElectionTerms message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.ElectionTerms & chronik.metadata.v1.ElectionTerms.$Shape} ElectionTerms
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.ElectionTerms & chronik.metadata.v1.ElectionTerms.$Shape;
            }

            namespace ElectionTerms {

                /** Properties of an ElectionTerms. */
                interface $Properties {

                    /** ElectionTerms minInsyncReplicas */
                    minInsyncReplicas?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ElectionTerms. */
                type $Shape = chronik.metadata.v1.ElectionTerms.$Properties;
            }

            /**
             * Properties of a TopicPartitions.
             * @deprecated Use chronik.metadata.v1.TopicPartitions.$Properties instead.
             */
            interface ITopicPartitions extends chronik.metadata.v1.TopicPartitions.$Properties {
            }

            /** Represents a TopicPartitions. */
            class TopicPartitions {

                /**
                 * Constructs a new TopicPartitions.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.TopicPartitions.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TopicPartitions topicId. */
                topicId: Uint8Array;

                /** TopicPartitions partitions. */
                partitions: number[];

                /**
                 * Encodes the specified TopicPartitions message. Does not implicitly {@link chronik.metadata.v1.TopicPartitions.verify|verify} messages.
                 * @param message TopicPartitions message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.TopicPartitions.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TopicPartitions message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.TopicPartitions & chronik.metadata.v1.TopicPartitions.$Shape} TopicPartitions
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.TopicPartitions & chronik.metadata.v1.TopicPartitions.$Shape;
            }

            namespace TopicPartitions {

                /** Properties of a TopicPartitions. */
                interface $Properties {

                    /** TopicPartitions topicId */
                    topicId?: (Uint8Array|null);

                    /** TopicPartitions partitions */
                    partitions?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TopicPartitions. */
                type $Shape = chronik.metadata.v1.TopicPartitions.$Properties;
            }

            /**
             * Properties of a FenceNode.
             * @deprecated Use chronik.metadata.v1.FenceNode.$Properties instead.
             */
            interface IFenceNode extends chronik.metadata.v1.FenceNode.$Properties {
            }

            /** Represents a FenceNode. */
            class FenceNode {

                /**
                 * Constructs a new FenceNode.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.FenceNode.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FenceNode nodeId. */
                nodeId: number;

                /** FenceNode nodeEpoch. */
                nodeEpoch: number;

                /**
                 * Encodes the specified FenceNode message. Does not implicitly {@link chronik.metadata.v1.FenceNode.verify|verify} messages.
                 * @param message FenceNode message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.FenceNode.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FenceNode message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.FenceNode & chronik.metadata.v1.FenceNode.$Shape} FenceNode
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.FenceNode & chronik.metadata.v1.FenceNode.$Shape;
            }

            namespace FenceNode {

                /** Properties of a FenceNode. */
                interface $Properties {

                    /** FenceNode nodeId */
                    nodeId?: (number|null);

                    /** FenceNode nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FenceNode. */
                type $Shape = chronik.metadata.v1.FenceNode.$Properties;
            }

            /**
             * Properties of an UnfenceNode.
             * @deprecated Use chronik.metadata.v1.UnfenceNode.$Properties instead.
             */
            interface IUnfenceNode extends chronik.metadata.v1.UnfenceNode.$Properties {
            }

            /** Represents an UnfenceNode. */
            class UnfenceNode {

                /**
                 * Constructs a new UnfenceNode.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.UnfenceNode.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** UnfenceNode nodeId. */
                nodeId: number;

                /** UnfenceNode nodeEpoch. */
                nodeEpoch: number;

                /**
                 * Encodes the specified UnfenceNode message. Does not implicitly {@link chronik.metadata.v1.UnfenceNode.verify|verify} messages.
                 * @param message UnfenceNode message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.UnfenceNode.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an UnfenceNode message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.UnfenceNode & chronik.metadata.v1.UnfenceNode.$Shape} UnfenceNode
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.UnfenceNode & chronik.metadata.v1.UnfenceNode.$Shape;
            }

            namespace UnfenceNode {

                /** Properties of an UnfenceNode. */
                interface $Properties {

                    /** UnfenceNode nodeId */
                    nodeId?: (number|null);

                    /** UnfenceNode nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an UnfenceNode. */
                type $Shape = chronik.metadata.v1.UnfenceNode.$Properties;
            }

            /**
             * Properties of a SetDiskFull.
             * @deprecated Use chronik.metadata.v1.SetDiskFull.$Properties instead.
             */
            interface ISetDiskFull extends chronik.metadata.v1.SetDiskFull.$Properties {
            }

            /** Represents a SetDiskFull. */
            class SetDiskFull {

                /**
                 * Constructs a new SetDiskFull.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.SetDiskFull.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SetDiskFull nodeId. */
                nodeId: number;

                /** SetDiskFull nodeEpoch. */
                nodeEpoch: number;

                /** SetDiskFull diskFull. */
                diskFull: boolean;

                /**
                 * Encodes the specified SetDiskFull message. Does not implicitly {@link chronik.metadata.v1.SetDiskFull.verify|verify} messages.
                 * @param message SetDiskFull message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.SetDiskFull.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetDiskFull message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.SetDiskFull & chronik.metadata.v1.SetDiskFull.$Shape} SetDiskFull
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.SetDiskFull & chronik.metadata.v1.SetDiskFull.$Shape;
            }

            namespace SetDiskFull {

                /** Properties of a SetDiskFull. */
                interface $Properties {

                    /** SetDiskFull nodeId */
                    nodeId?: (number|null);

                    /** SetDiskFull nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** SetDiskFull diskFull */
                    diskFull?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetDiskFull. */
                type $Shape = chronik.metadata.v1.SetDiskFull.$Properties;
            }

            /**
             * Properties of a FailReplicas.
             * @deprecated Use chronik.metadata.v1.FailReplicas.$Properties instead.
             */
            interface IFailReplicas extends chronik.metadata.v1.FailReplicas.$Properties {
            }

            /** Represents a FailReplicas. */
            class FailReplicas {

                /**
                 * Constructs a new FailReplicas.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.FailReplicas.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FailReplicas nodeId. */
                nodeId: number;

                /** FailReplicas nodeEpoch. */
                nodeEpoch: number;

                /** FailReplicas failed. */
                failed: chronik.metadata.v1.TopicPartitions.$Properties[];

                /**
                 * Encodes the specified FailReplicas message. Does not implicitly {@link chronik.metadata.v1.FailReplicas.verify|verify} messages.
                 * @param message FailReplicas message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.FailReplicas.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FailReplicas message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.FailReplicas & chronik.metadata.v1.FailReplicas.$Shape} FailReplicas
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.FailReplicas & chronik.metadata.v1.FailReplicas.$Shape;
            }

            namespace FailReplicas {

                /** Properties of a FailReplicas. */
                interface $Properties {

                    /** FailReplicas nodeId */
                    nodeId?: (number|null);

                    /** FailReplicas nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** FailReplicas failed */
                    failed?: (chronik.metadata.v1.TopicPartitions.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FailReplicas. */
                type $Shape = chronik.metadata.v1.FailReplicas.$Properties;
            }

            /**
             * Properties of a RepairReplica.
             * @deprecated Use chronik.metadata.v1.RepairReplica.$Properties instead.
             */
            interface IRepairReplica extends chronik.metadata.v1.RepairReplica.$Properties {
            }

            /** Represents a RepairReplica. */
            class RepairReplica {

                /**
                 * Constructs a new RepairReplica.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.RepairReplica.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RepairReplica nodeId. */
                nodeId: number;

                /** RepairReplica nodeEpoch. */
                nodeEpoch: number;

                /** RepairReplica topicId. */
                topicId: Uint8Array;

                /** RepairReplica partition. */
                partition: number;

                /** RepairReplica partitionEpoch. */
                partitionEpoch: number;

                /** RepairReplica source. */
                source: number;

                /**
                 * Encodes the specified RepairReplica message. Does not implicitly {@link chronik.metadata.v1.RepairReplica.verify|verify} messages.
                 * @param message RepairReplica message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.RepairReplica.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RepairReplica message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.RepairReplica & chronik.metadata.v1.RepairReplica.$Shape} RepairReplica
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.RepairReplica & chronik.metadata.v1.RepairReplica.$Shape;
            }

            namespace RepairReplica {

                /** Properties of a RepairReplica. */
                interface $Properties {

                    /** RepairReplica nodeId */
                    nodeId?: (number|null);

                    /** RepairReplica nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** RepairReplica topicId */
                    topicId?: (Uint8Array|null);

                    /** RepairReplica partition */
                    partition?: (number|null);

                    /** RepairReplica partitionEpoch */
                    partitionEpoch?: (number|null);

                    /** RepairReplica source */
                    source?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RepairReplica. */
                type $Shape = chronik.metadata.v1.RepairReplica.$Properties;
            }

            /**
             * Properties of a Config.
             * @deprecated Use chronik.metadata.v1.Config.$Properties instead.
             */
            interface IConfig extends chronik.metadata.v1.Config.$Properties {
            }

            /** Represents a Config. */
            class Config {

                /**
                 * Constructs a new Config.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Config.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Config name. */
                name: string;

                /** Config value. */
                value: string;

                /**
                 * Encodes the specified Config message. Does not implicitly {@link chronik.metadata.v1.Config.verify|verify} messages.
                 * @param message Config message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Config.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Config message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Config & chronik.metadata.v1.Config.$Shape} Config
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Config & chronik.metadata.v1.Config.$Shape;
            }

            namespace Config {

                /** Properties of a Config. */
                interface $Properties {

                    /** Config name */
                    name?: (string|null);

                    /** Config value */
                    value?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Config. */
                type $Shape = chronik.metadata.v1.Config.$Properties;
            }

            /**
             * Properties of a Replicas.
             * @deprecated Use chronik.metadata.v1.Replicas.$Properties instead.
             */
            interface IReplicas extends chronik.metadata.v1.Replicas.$Properties {
            }

            /** Represents a Replicas. */
            class Replicas {

                /**
                 * Constructs a new Replicas.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Replicas.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Replicas nodeIds. */
                nodeIds: number[];

                /**
                 * Encodes the specified Replicas message. Does not implicitly {@link chronik.metadata.v1.Replicas.verify|verify} messages.
                 * @param message Replicas message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Replicas.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Replicas message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Replicas & chronik.metadata.v1.Replicas.$Shape} Replicas
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Replicas & chronik.metadata.v1.Replicas.$Shape;
            }

            namespace Replicas {

                /** Properties of a Replicas. */
                interface $Properties {

                    /** Replicas nodeIds */
                    nodeIds?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Replicas. */
                type $Shape = chronik.metadata.v1.Replicas.$Properties;
            }

            /**
             * Properties of an Assignments.
             * @deprecated Use chronik.metadata.v1.Assignments.$Properties instead.
             */
            interface IAssignments extends chronik.metadata.v1.Assignments.$Properties {
            }

            /** Represents an Assignments. */
            class Assignments {

                /**
                 * Constructs a new Assignments.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Assignments.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Assignments partitions. */
                partitions: chronik.metadata.v1.Replicas.$Properties[];

                /**
                 * Encodes the specified Assignments message. Does not implicitly {@link chronik.metadata.v1.Assignments.verify|verify} messages.
                 * @param message Assignments message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Assignments.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Assignments message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Assignments & chronik.metadata.v1.Assignments.$Shape} Assignments
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Assignments & chronik.metadata.v1.Assignments.$Shape;
            }

            namespace Assignments {

                /** Properties of an Assignments. */
                interface $Properties {

                    /** Assignments partitions */
                    partitions?: (chronik.metadata.v1.Replicas.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Assignments. */
                type $Shape = chronik.metadata.v1.Assignments.$Properties;
            }

            /**
             * Properties of a CreateTopic.
             * @deprecated Use chronik.metadata.v1.CreateTopic.$Properties instead.
             */
            interface ICreateTopic extends chronik.metadata.v1.CreateTopic.$Properties {
            }

            /** Represents a CreateTopic. */
            class CreateTopic {

                /**
                 * Constructs a new CreateTopic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.CreateTopic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreateTopic name. */
                name: string;

                /** CreateTopic topicId. */
                topicId: Uint8Array;

                /** CreateTopic partitionCount. */
                partitionCount: number;

                /** CreateTopic replicationFactor. */
                replicationFactor: number;

                /** CreateTopic placementSeed. */
                placementSeed: number;

                /** CreateTopic assignments. */
                assignments?: (chronik.metadata.v1.Assignments.$Properties|null);

                /** CreateTopic configs. */
                configs: chronik.metadata.v1.Config.$Properties[];

                /** CreateTopic overRacks. */
                overRacks: boolean;

                /** CreateTopic replicationFactorMin. */
                replicationFactorMin: number;

                /** CreateTopic internal. */
                internal: boolean;

                /**
                 * Encodes the specified CreateTopic message. Does not implicitly {@link chronik.metadata.v1.CreateTopic.verify|verify} messages.
                 * @param message CreateTopic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.CreateTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreateTopic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.CreateTopic & chronik.metadata.v1.CreateTopic.$Shape} CreateTopic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.CreateTopic & chronik.metadata.v1.CreateTopic.$Shape;
            }

            namespace CreateTopic {

                /** Properties of a CreateTopic. */
                interface $Properties {

                    /** CreateTopic name */
                    name?: (string|null);

                    /** CreateTopic topicId */
                    topicId?: (Uint8Array|null);

                    /** CreateTopic partitionCount */
                    partitionCount?: (number|null);

                    /** CreateTopic replicationFactor */
                    replicationFactor?: (number|null);

                    /** CreateTopic placementSeed */
                    placementSeed?: (number|null);

                    /** CreateTopic assignments */
                    assignments?: (chronik.metadata.v1.Assignments.$Properties|null);

                    /** CreateTopic configs */
                    configs?: (chronik.metadata.v1.Config.$Properties[]|null);

                    /** CreateTopic overRacks */
                    overRacks?: (boolean|null);

                    /** CreateTopic replicationFactorMin */
                    replicationFactorMin?: (number|null);

                    /** CreateTopic internal */
                    internal?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreateTopic. */
                type $Shape = chronik.metadata.v1.CreateTopic.$Properties;
            }

            /**
             * Properties of a DeleteTopic.
             * @deprecated Use chronik.metadata.v1.DeleteTopic.$Properties instead.
             */
            interface IDeleteTopic extends chronik.metadata.v1.DeleteTopic.$Properties {
            }

            /** Represents a DeleteTopic. */
            class DeleteTopic {

                /**
                 * Constructs a new DeleteTopic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.DeleteTopic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteTopic topicId. */
                topicId: Uint8Array;

                /**
                 * Encodes the specified DeleteTopic message. Does not implicitly {@link chronik.metadata.v1.DeleteTopic.verify|verify} messages.
                 * @param message DeleteTopic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.DeleteTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteTopic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.DeleteTopic & chronik.metadata.v1.DeleteTopic.$Shape} DeleteTopic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.DeleteTopic & chronik.metadata.v1.DeleteTopic.$Shape;
            }

            namespace DeleteTopic {

                /** Properties of a DeleteTopic. */
                interface $Properties {

                    /** DeleteTopic topicId */
                    topicId?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteTopic. */
                type $Shape = chronik.metadata.v1.DeleteTopic.$Properties;
            }

            /**
             * Properties of a CreatePartitions.
             * @deprecated Use chronik.metadata.v1.CreatePartitions.$Properties instead.
             */
            interface ICreatePartitions extends chronik.metadata.v1.CreatePartitions.$Properties {
            }

            /** Represents a CreatePartitions. */
            class CreatePartitions {

                /**
                 * Constructs a new CreatePartitions.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.CreatePartitions.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreatePartitions topicId. */
                topicId: Uint8Array;

                /** CreatePartitions partitionCount. */
                partitionCount: number;

                /** CreatePartitions placementSeed. */
                placementSeed: number;

                /** CreatePartitions assignments. */
                assignments?: (chronik.metadata.v1.Assignments.$Properties|null);

                /** CreatePartitions overRacks. */
                overRacks: boolean;

                /**
                 * Encodes the specified CreatePartitions message. Does not implicitly {@link chronik.metadata.v1.CreatePartitions.verify|verify} messages.
                 * @param message CreatePartitions message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.CreatePartitions.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreatePartitions message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.CreatePartitions & chronik.metadata.v1.CreatePartitions.$Shape} CreatePartitions
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.CreatePartitions & chronik.metadata.v1.CreatePartitions.$Shape;
            }

            namespace CreatePartitions {

                /** Properties of a CreatePartitions. */
                interface $Properties {

                    /** CreatePartitions topicId */
                    topicId?: (Uint8Array|null);

                    /** CreatePartitions partitionCount */
                    partitionCount?: (number|null);

                    /** CreatePartitions placementSeed */
                    placementSeed?: (number|null);

                    /** CreatePartitions assignments */
                    assignments?: (chronik.metadata.v1.Assignments.$Properties|null);

                    /** CreatePartitions overRacks */
                    overRacks?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreatePartitions. */
                type $Shape = chronik.metadata.v1.CreatePartitions.$Properties;
            }

            /**
             * Properties of an AlterReassignments.
             * @deprecated Use chronik.metadata.v1.AlterReassignments.$Properties instead.
             */
            interface IAlterReassignments extends chronik.metadata.v1.AlterReassignments.$Properties {
            }

            /** Represents an AlterReassignments. */
            class AlterReassignments {

                /**
                 * Constructs a new AlterReassignments.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.AlterReassignments.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterReassignments reassignments. */
                reassignments: chronik.metadata.v1.Reassignment.$Properties[];

                /** AlterReassignments keepsReplicationFactor. */
                keepsReplicationFactor: boolean;

                /** AlterReassignments grows. */
                grows: boolean;

                /** AlterReassignments rebalancesFor. */
                rebalancesFor: number[];

                /**
                 * Encodes the specified AlterReassignments message. Does not implicitly {@link chronik.metadata.v1.AlterReassignments.verify|verify} messages.
                 * @param message AlterReassignments message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.AlterReassignments.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterReassignments message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.AlterReassignments & chronik.metadata.v1.AlterReassignments.$Shape} AlterReassignments
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.AlterReassignments & chronik.metadata.v1.AlterReassignments.$Shape;
            }

            namespace AlterReassignments {

                /** Properties of an AlterReassignments. */
                interface $Properties {

                    /** AlterReassignments reassignments */
                    reassignments?: (chronik.metadata.v1.Reassignment.$Properties[]|null);

                    /** AlterReassignments keepsReplicationFactor */
                    keepsReplicationFactor?: (boolean|null);

                    /** AlterReassignments grows */
                    grows?: (boolean|null);

                    /** AlterReassignments rebalancesFor */
                    rebalancesFor?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterReassignments. */
                type $Shape = chronik.metadata.v1.AlterReassignments.$Properties;
            }

            /**
             * Properties of a Reassignment.
             * @deprecated Use chronik.metadata.v1.Reassignment.$Properties instead.
             */
            interface IReassignment extends chronik.metadata.v1.Reassignment.$Properties {
            }

            /** Represents a Reassignment. */
            class Reassignment {

                /**
                 * Constructs a new Reassignment.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Reassignment.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Reassignment topicId. */
                topicId: Uint8Array;

                /** Reassignment partition. */
                partition: number;

                /** Reassignment target. */
                target?: (chronik.metadata.v1.Replicas.$Properties|null);

                /**
                 * Encodes the specified Reassignment message. Does not implicitly {@link chronik.metadata.v1.Reassignment.verify|verify} messages.
                 * @param message Reassignment message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Reassignment.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Reassignment message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Reassignment & chronik.metadata.v1.Reassignment.$Shape} Reassignment
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Reassignment & chronik.metadata.v1.Reassignment.$Shape;
            }

            namespace Reassignment {

                /** Properties of a Reassignment. */
                interface $Properties {

                    /** Reassignment topicId */
                    topicId?: (Uint8Array|null);

                    /** Reassignment partition */
                    partition?: (number|null);

                    /** Reassignment target */
                    target?: (chronik.metadata.v1.Replicas.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Reassignment. */
                type $Shape = chronik.metadata.v1.Reassignment.$Properties;
            }

            /**
             * Properties of an ElectLeaders.
             * @deprecated Use chronik.metadata.v1.ElectLeaders.$Properties instead.
             */
            interface IElectLeaders extends chronik.metadata.v1.ElectLeaders.$Properties {
            }

            /** Represents an ElectLeaders. */
            class ElectLeaders {

                /**
                 * Constructs a new ElectLeaders.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.ElectLeaders.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ElectLeaders partitions. */
                partitions: chronik.metadata.v1.TopicPartitions.$Properties[];

                /** ElectLeaders unclean. */
                unclean: boolean;

                /**
                 * Encodes the specified ElectLeaders message. Does not implicitly {@link chronik.metadata.v1.ElectLeaders.verify|verify} messages.
                 * @param message ElectLeaders message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.ElectLeaders.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ElectLeaders message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.ElectLeaders & chronik.metadata.v1.ElectLeaders.$Shape} ElectLeaders
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.ElectLeaders & chronik.metadata.v1.ElectLeaders.$Shape;
            }

            namespace ElectLeaders {

                /** Properties of an ElectLeaders. */
                interface $Properties {

                    /** ElectLeaders partitions */
                    partitions?: (chronik.metadata.v1.TopicPartitions.$Properties[]|null);

                    /** ElectLeaders unclean */
                    unclean?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ElectLeaders. */
                type $Shape = chronik.metadata.v1.ElectLeaders.$Properties;
            }

            /**
             * Properties of an OfferReplicas.
             * @deprecated Use chronik.metadata.v1.OfferReplicas.$Properties instead.
             */
            interface IOfferReplicas extends chronik.metadata.v1.OfferReplicas.$Properties {
            }

            /** Represents an OfferReplicas. */
            class OfferReplicas {

                /**
                 * Constructs a new OfferReplicas.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.OfferReplicas.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** OfferReplicas nodeId. */
                nodeId: number;

                /** OfferReplicas nodeEpoch. */
                nodeEpoch: number;

                /** OfferReplicas replicas. */
                replicas: chronik.metadata.v1.OfferedReplica.$Properties[];

                /**
                 * Encodes the specified OfferReplicas message. Does not implicitly {@link chronik.metadata.v1.OfferReplicas.verify|verify} messages.
                 * @param message OfferReplicas message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.OfferReplicas.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an OfferReplicas message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.OfferReplicas & chronik.metadata.v1.OfferReplicas.$Shape} OfferReplicas
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.OfferReplicas & chronik.metadata.v1.OfferReplicas.$Shape;
            }

            namespace OfferReplicas {

                /** Properties of an OfferReplicas. */
                interface $Properties {

                    /** OfferReplicas nodeId */
                    nodeId?: (number|null);

                    /** OfferReplicas nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** OfferReplicas replicas */
                    replicas?: (chronik.metadata.v1.OfferedReplica.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an OfferReplicas. */
                type $Shape = chronik.metadata.v1.OfferReplicas.$Properties;
            }

            /**
             * Properties of an OfferedReplica.
             * @deprecated Use chronik.metadata.v1.OfferedReplica.$Properties instead.
             */
            interface IOfferedReplica extends chronik.metadata.v1.OfferedReplica.$Properties {
            }

            /** Represents an OfferedReplica. */
            class OfferedReplica {

                /**
                 * Constructs a new OfferedReplica.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.OfferedReplica.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** OfferedReplica topicId. */
                topicId: Uint8Array;

                /** OfferedReplica partition. */
                partition: number;

                /** OfferedReplica leaderEpoch. */
                leaderEpoch: number;

                /** OfferedReplica lastEpoch. */
                lastEpoch?: (number|null);

                /** OfferedReplica endOffset. */
                endOffset: number;

                /**
                 * Encodes the specified OfferedReplica message. Does not implicitly {@link chronik.metadata.v1.OfferedReplica.verify|verify} messages.
                 * @param message OfferedReplica message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.OfferedReplica.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an OfferedReplica message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.OfferedReplica & chronik.metadata.v1.OfferedReplica.$Shape} OfferedReplica
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.OfferedReplica & chronik.metadata.v1.OfferedReplica.$Shape;
            }

            namespace OfferedReplica {

                /** Properties of an OfferedReplica. */
                interface $Properties {

                    /** OfferedReplica topicId */
                    topicId?: (Uint8Array|null);

                    /** OfferedReplica partition */
                    partition?: (number|null);

                    /** OfferedReplica leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** OfferedReplica lastEpoch */
                    lastEpoch?: (number|null);

                    /** OfferedReplica endOffset */
                    endOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an OfferedReplica. */
                type $Shape = chronik.metadata.v1.OfferedReplica.$Properties;
            }

            /**
             * Properties of an AlterTopicConfigs.
             * @deprecated Use chronik.metadata.v1.AlterTopicConfigs.$Properties instead.
             */
            interface IAlterTopicConfigs extends chronik.metadata.v1.AlterTopicConfigs.$Properties {
            }

            /** Represents an AlterTopicConfigs. */
            class AlterTopicConfigs {

                /**
                 * Constructs a new AlterTopicConfigs.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.AlterTopicConfigs.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterTopicConfigs topicId. */
                topicId: Uint8Array;

                /** AlterTopicConfigs replace. */
                replace: boolean;

                /** AlterTopicConfigs changes. */
                changes: chronik.metadata.v1.ConfigChange.$Properties[];

                /** AlterTopicConfigs inherited. */
                inherited: chronik.metadata.v1.Config.$Properties[];

                /**
                 * Encodes the specified AlterTopicConfigs message. Does not implicitly {@link chronik.metadata.v1.AlterTopicConfigs.verify|verify} messages.
                 * @param message AlterTopicConfigs message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.AlterTopicConfigs.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterTopicConfigs message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.AlterTopicConfigs & chronik.metadata.v1.AlterTopicConfigs.$Shape} AlterTopicConfigs
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.AlterTopicConfigs & chronik.metadata.v1.AlterTopicConfigs.$Shape;
            }

            namespace AlterTopicConfigs {

                /** Properties of an AlterTopicConfigs. */
                interface $Properties {

                    /** AlterTopicConfigs topicId */
                    topicId?: (Uint8Array|null);

                    /** AlterTopicConfigs replace */
                    replace?: (boolean|null);

                    /** AlterTopicConfigs changes */
                    changes?: (chronik.metadata.v1.ConfigChange.$Properties[]|null);

                    /** AlterTopicConfigs inherited */
                    inherited?: (chronik.metadata.v1.Config.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterTopicConfigs. */
                type $Shape = chronik.metadata.v1.AlterTopicConfigs.$Properties;
            }

            /**
             * Properties of a ConfigChange.
             * @deprecated Use chronik.metadata.v1.ConfigChange.$Properties instead.
             */
            interface IConfigChange extends chronik.metadata.v1.ConfigChange.$Properties {
            }

            /** Represents a ConfigChange. */
            class ConfigChange {

                /**
                 * Constructs a new ConfigChange.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.ConfigChange.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConfigChange name. */
                name: string;

                /** ConfigChange operation. */
                operation: number;

                /** ConfigChange value. */
                value: string;

                /** ConfigChange listDefault. */
                listDefault?: (string|null);

                /**
                 * Encodes the specified ConfigChange message. Does not implicitly {@link chronik.metadata.v1.ConfigChange.verify|verify} messages.
                 * @param message ConfigChange message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.ConfigChange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConfigChange message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.ConfigChange & chronik.metadata.v1.ConfigChange.$Shape} ConfigChange
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.ConfigChange & chronik.metadata.v1.ConfigChange.$Shape;
            }

            namespace ConfigChange {

                /** Properties of a ConfigChange. */
                interface $Properties {

                    /** ConfigChange name */
                    name?: (string|null);

                    /** ConfigChange operation */
                    operation?: (number|null);

                    /** ConfigChange value */
                    value?: (string|null);

                    /** ConfigChange listDefault */
                    listDefault?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConfigChange. */
                type $Shape = chronik.metadata.v1.ConfigChange.$Properties;
            }

            /**
             * Properties of an AlterNodeConfigs.
             * @deprecated Use chronik.metadata.v1.AlterNodeConfigs.$Properties instead.
             */
            interface IAlterNodeConfigs extends chronik.metadata.v1.AlterNodeConfigs.$Properties {
            }

            /** Represents an AlterNodeConfigs. */
            class AlterNodeConfigs {

                /**
                 * Constructs a new AlterNodeConfigs.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.AlterNodeConfigs.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterNodeConfigs nodeId. */
                nodeId?: (number|null);

                /** AlterNodeConfigs replace. */
                replace: boolean;

                /** AlterNodeConfigs changes. */
                changes: chronik.metadata.v1.ConfigChange.$Properties[];

                /**
                 * Encodes the specified AlterNodeConfigs message. Does not implicitly {@link chronik.metadata.v1.AlterNodeConfigs.verify|verify} messages.
                 * @param message AlterNodeConfigs message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.AlterNodeConfigs.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterNodeConfigs message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.AlterNodeConfigs & chronik.metadata.v1.AlterNodeConfigs.$Shape} AlterNodeConfigs
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.AlterNodeConfigs & chronik.metadata.v1.AlterNodeConfigs.$Shape;
            }

            namespace AlterNodeConfigs {

                /** Properties of an AlterNodeConfigs. */
                interface $Properties {

                    /** AlterNodeConfigs nodeId */
                    nodeId?: (number|null);

                    /** AlterNodeConfigs replace */
                    replace?: (boolean|null);

                    /** AlterNodeConfigs changes */
                    changes?: (chronik.metadata.v1.ConfigChange.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterNodeConfigs. */
                type $Shape = chronik.metadata.v1.AlterNodeConfigs.$Properties;
            }

            /**
             * Properties of an AlterGroupConfigs.
             * @deprecated Use chronik.metadata.v1.AlterGroupConfigs.$Properties instead.
             */
            interface IAlterGroupConfigs extends chronik.metadata.v1.AlterGroupConfigs.$Properties {
            }

            /** Represents an AlterGroupConfigs. */
            class AlterGroupConfigs {

                /**
                 * Constructs a new AlterGroupConfigs.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.AlterGroupConfigs.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterGroupConfigs groupId. */
                groupId: string;

                /** AlterGroupConfigs replace. */
                replace: boolean;

                /** AlterGroupConfigs changes. */
                changes: chronik.metadata.v1.ConfigChange.$Properties[];

                /**
                 * Encodes the specified AlterGroupConfigs message. Does not implicitly {@link chronik.metadata.v1.AlterGroupConfigs.verify|verify} messages.
                 * @param message AlterGroupConfigs message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.AlterGroupConfigs.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterGroupConfigs message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.AlterGroupConfigs & chronik.metadata.v1.AlterGroupConfigs.$Shape} AlterGroupConfigs
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.AlterGroupConfigs & chronik.metadata.v1.AlterGroupConfigs.$Shape;
            }

            namespace AlterGroupConfigs {

                /** Properties of an AlterGroupConfigs. */
                interface $Properties {

                    /** AlterGroupConfigs groupId */
                    groupId?: (string|null);

                    /** AlterGroupConfigs replace */
                    replace?: (boolean|null);

                    /** AlterGroupConfigs changes */
                    changes?: (chronik.metadata.v1.ConfigChange.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterGroupConfigs. */
                type $Shape = chronik.metadata.v1.AlterGroupConfigs.$Properties;
            }

            /**
             * Properties of an IsrMember.
             * @deprecated Use chronik.metadata.v1.IsrMember.$Properties instead.
             */
            interface IIsrMember extends chronik.metadata.v1.IsrMember.$Properties {
            }

            /** Represents an IsrMember. */
            class IsrMember {

                /**
                 * Constructs a new IsrMember.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.IsrMember.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** IsrMember nodeId. */
                nodeId: number;

                /** IsrMember nodeEpoch. */
                nodeEpoch: number;

                /**
                 * Encodes the specified IsrMember message. Does not implicitly {@link chronik.metadata.v1.IsrMember.verify|verify} messages.
                 * @param message IsrMember message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.IsrMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an IsrMember message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.IsrMember & chronik.metadata.v1.IsrMember.$Shape} IsrMember
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.IsrMember & chronik.metadata.v1.IsrMember.$Shape;
            }

            namespace IsrMember {

                /** Properties of an IsrMember. */
                interface $Properties {

                    /** IsrMember nodeId */
                    nodeId?: (number|null);

                    /** IsrMember nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an IsrMember. */
                type $Shape = chronik.metadata.v1.IsrMember.$Properties;
            }

            /**
             * Properties of a ChangeIsr.
             * @deprecated Use chronik.metadata.v1.ChangeIsr.$Properties instead.
             */
            interface IChangeIsr extends chronik.metadata.v1.ChangeIsr.$Properties {
            }

            /** Represents a ChangeIsr. */
            class ChangeIsr {

                /**
                 * Constructs a new ChangeIsr.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.ChangeIsr.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ChangeIsr topicId. */
                topicId: Uint8Array;

                /** ChangeIsr partition. */
                partition: number;

                /** ChangeIsr leader. */
                leader: number;

                /** ChangeIsr leaderEpoch. */
                leaderEpoch: number;

                /** ChangeIsr partitionEpoch. */
                partitionEpoch: number;

                /** ChangeIsr isr. */
                isr: chronik.metadata.v1.IsrMember.$Properties[];

                /**
                 * Encodes the specified ChangeIsr message. Does not implicitly {@link chronik.metadata.v1.ChangeIsr.verify|verify} messages.
                 * @param message ChangeIsr message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.ChangeIsr.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ChangeIsr message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.ChangeIsr & chronik.metadata.v1.ChangeIsr.$Shape} ChangeIsr
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.ChangeIsr & chronik.metadata.v1.ChangeIsr.$Shape;
            }

            namespace ChangeIsr {

                /** Properties of a ChangeIsr. */
                interface $Properties {

                    /** ChangeIsr topicId */
                    topicId?: (Uint8Array|null);

                    /** ChangeIsr partition */
                    partition?: (number|null);

                    /** ChangeIsr leader */
                    leader?: (number|null);

                    /** ChangeIsr leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** ChangeIsr partitionEpoch */
                    partitionEpoch?: (number|null);

                    /** ChangeIsr isr */
                    isr?: (chronik.metadata.v1.IsrMember.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ChangeIsr. */
                type $Shape = chronik.metadata.v1.ChangeIsr.$Properties;
            }

            /**
             * Properties of a ChangeIsrs.
             * @deprecated Use chronik.metadata.v1.ChangeIsrs.$Properties instead.
             */
            interface IChangeIsrs extends chronik.metadata.v1.ChangeIsrs.$Properties {
            }

            /** Represents a ChangeIsrs. */
            class ChangeIsrs {

                /**
                 * Constructs a new ChangeIsrs.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.ChangeIsrs.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ChangeIsrs changes. */
                changes: chronik.metadata.v1.ChangeIsr.$Properties[];

                /**
                 * Encodes the specified ChangeIsrs message. Does not implicitly {@link chronik.metadata.v1.ChangeIsrs.verify|verify} messages.
                 * @param message ChangeIsrs message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.ChangeIsrs.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ChangeIsrs message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.ChangeIsrs & chronik.metadata.v1.ChangeIsrs.$Shape} ChangeIsrs
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.ChangeIsrs & chronik.metadata.v1.ChangeIsrs.$Shape;
            }

            namespace ChangeIsrs {

                /** Properties of a ChangeIsrs. */
                interface $Properties {

                    /** ChangeIsrs changes */
                    changes?: (chronik.metadata.v1.ChangeIsr.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ChangeIsrs. */
                type $Shape = chronik.metadata.v1.ChangeIsrs.$Properties;
            }

            /**
             * Properties of an AllocateProducerIds.
             * @deprecated Use chronik.metadata.v1.AllocateProducerIds.$Properties instead.
             */
            interface IAllocateProducerIds extends chronik.metadata.v1.AllocateProducerIds.$Properties {
            }

            /** Represents an AllocateProducerIds. */
            class AllocateProducerIds {

                /**
                 * Constructs a new AllocateProducerIds.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.AllocateProducerIds.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AllocateProducerIds count. */
                count: number;

                /** AllocateProducerIds minProducerId. */
                minProducerId?: (number|null);

                /**
                 * Encodes the specified AllocateProducerIds message. Does not implicitly {@link chronik.metadata.v1.AllocateProducerIds.verify|verify} messages.
                 * @param message AllocateProducerIds message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.AllocateProducerIds.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AllocateProducerIds message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.AllocateProducerIds & chronik.metadata.v1.AllocateProducerIds.$Shape} AllocateProducerIds
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.AllocateProducerIds & chronik.metadata.v1.AllocateProducerIds.$Shape;
            }

            namespace AllocateProducerIds {

                /** Properties of an AllocateProducerIds. */
                interface $Properties {

                    /** AllocateProducerIds count */
                    count?: (number|null);

                    /** AllocateProducerIds minProducerId */
                    minProducerId?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AllocateProducerIds. */
                type $Shape = chronik.metadata.v1.AllocateProducerIds.$Properties;
            }

            /** SeatRole enum. */
            enum SeatRole {

                /** SEAT_ROLE_UNSPECIFIED value */
                SEAT_ROLE_UNSPECIFIED = 0,

                /** SEAT_ROLE_VOTER value */
                SEAT_ROLE_VOTER = 1,

                /** SEAT_ROLE_LEARNER value */
                SEAT_ROLE_LEARNER = 2,

                /** SEAT_ROLE_REMOVED value */
                SEAT_ROLE_REMOVED = 3
            }

            /**
             * Properties of a SeatNode.
             * @deprecated Use chronik.metadata.v1.SeatNode.$Properties instead.
             */
            interface ISeatNode extends chronik.metadata.v1.SeatNode.$Properties {
            }

            /** Represents a SeatNode. */
            class SeatNode {

                /**
                 * Constructs a new SeatNode.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.SeatNode.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SeatNode nodeId. */
                nodeId: number;

                /** SeatNode directoryId. */
                directoryId: string;

                /** SeatNode role. */
                role: chronik.metadata.v1.SeatRole;

                /**
                 * Encodes the specified SeatNode message. Does not implicitly {@link chronik.metadata.v1.SeatNode.verify|verify} messages.
                 * @param message SeatNode message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.SeatNode.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SeatNode message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.SeatNode & chronik.metadata.v1.SeatNode.$Shape} SeatNode
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.SeatNode & chronik.metadata.v1.SeatNode.$Shape;
            }

            namespace SeatNode {

                /** Properties of a SeatNode. */
                interface $Properties {

                    /** SeatNode nodeId */
                    nodeId?: (number|null);

                    /** SeatNode directoryId */
                    directoryId?: (string|null);

                    /** SeatNode role */
                    role?: (chronik.metadata.v1.SeatRole|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SeatNode. */
                type $Shape = chronik.metadata.v1.SeatNode.$Properties;
            }

            /**
             * Properties of an UnregisterNode.
             * @deprecated Use chronik.metadata.v1.UnregisterNode.$Properties instead.
             */
            interface IUnregisterNode extends chronik.metadata.v1.UnregisterNode.$Properties {
            }

            /** Represents an UnregisterNode. */
            class UnregisterNode {

                /**
                 * Constructs a new UnregisterNode.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.UnregisterNode.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** UnregisterNode nodeId. */
                nodeId: number;

                /** UnregisterNode nodeEpoch. */
                nodeEpoch: number;

                /**
                 * Encodes the specified UnregisterNode message. Does not implicitly {@link chronik.metadata.v1.UnregisterNode.verify|verify} messages.
                 * @param message UnregisterNode message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.UnregisterNode.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an UnregisterNode message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.UnregisterNode & chronik.metadata.v1.UnregisterNode.$Shape} UnregisterNode
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.UnregisterNode & chronik.metadata.v1.UnregisterNode.$Shape;
            }

            namespace UnregisterNode {

                /** Properties of an UnregisterNode. */
                interface $Properties {

                    /** UnregisterNode nodeId */
                    nodeId?: (number|null);

                    /** UnregisterNode nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an UnregisterNode. */
                type $Shape = chronik.metadata.v1.UnregisterNode.$Properties;
            }

            /**
             * Properties of a SetFeatureLevel.
             * @deprecated Use chronik.metadata.v1.SetFeatureLevel.$Properties instead.
             */
            interface ISetFeatureLevel extends chronik.metadata.v1.SetFeatureLevel.$Properties {
            }

            /** Represents a SetFeatureLevel. */
            class SetFeatureLevel {

                /**
                 * Constructs a new SetFeatureLevel.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.SetFeatureLevel.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SetFeatureLevel level. */
                level: number;

                /**
                 * Encodes the specified SetFeatureLevel message. Does not implicitly {@link chronik.metadata.v1.SetFeatureLevel.verify|verify} messages.
                 * @param message SetFeatureLevel message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.SetFeatureLevel.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetFeatureLevel message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.SetFeatureLevel & chronik.metadata.v1.SetFeatureLevel.$Shape} SetFeatureLevel
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.SetFeatureLevel & chronik.metadata.v1.SetFeatureLevel.$Shape;
            }

            namespace SetFeatureLevel {

                /** Properties of a SetFeatureLevel. */
                interface $Properties {

                    /** SetFeatureLevel level */
                    level?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetFeatureLevel. */
                type $Shape = chronik.metadata.v1.SetFeatureLevel.$Properties;
            }

            /**
             * Properties of an AccessEntry.
             * @deprecated Use chronik.metadata.v1.AccessEntry.$Properties instead.
             */
            interface IAccessEntry extends chronik.metadata.v1.AccessEntry.$Properties {
            }

            /** Represents an AccessEntry. */
            class AccessEntry {

                /**
                 * Constructs a new AccessEntry.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.AccessEntry.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AccessEntry kind. */
                kind: number;

                /** AccessEntry key. */
                key: string;

                /** AccessEntry value. */
                value?: (string|null);

                /**
                 * Encodes the specified AccessEntry message. Does not implicitly {@link chronik.metadata.v1.AccessEntry.verify|verify} messages.
                 * @param message AccessEntry message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.AccessEntry.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AccessEntry message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.AccessEntry & chronik.metadata.v1.AccessEntry.$Shape} AccessEntry
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.AccessEntry & chronik.metadata.v1.AccessEntry.$Shape;
            }

            namespace AccessEntry {

                /** Properties of an AccessEntry. */
                interface $Properties {

                    /** AccessEntry kind */
                    kind?: (number|null);

                    /** AccessEntry key */
                    key?: (string|null);

                    /** AccessEntry value */
                    value?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AccessEntry. */
                type $Shape = chronik.metadata.v1.AccessEntry.$Properties;
            }

            /**
             * Properties of an AlterAccess.
             * @deprecated Use chronik.metadata.v1.AlterAccess.$Properties instead.
             */
            interface IAlterAccess extends chronik.metadata.v1.AlterAccess.$Properties {
            }

            /** Represents an AlterAccess. */
            class AlterAccess {

                /**
                 * Constructs a new AlterAccess.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.AlterAccess.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterAccess entries. */
                entries: chronik.metadata.v1.AccessEntry.$Properties[];

                /**
                 * Encodes the specified AlterAccess message. Does not implicitly {@link chronik.metadata.v1.AlterAccess.verify|verify} messages.
                 * @param message AlterAccess message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.AlterAccess.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterAccess message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.AlterAccess & chronik.metadata.v1.AlterAccess.$Shape} AlterAccess
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.AlterAccess & chronik.metadata.v1.AlterAccess.$Shape;
            }

            namespace AlterAccess {

                /** Properties of an AlterAccess. */
                interface $Properties {

                    /** AlterAccess entries */
                    entries?: (chronik.metadata.v1.AccessEntry.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterAccess. */
                type $Shape = chronik.metadata.v1.AlterAccess.$Properties;
            }

            /**
             * Properties of a Snapshot.
             * @deprecated Use chronik.metadata.v1.Snapshot.$Properties instead.
             */
            interface ISnapshot extends chronik.metadata.v1.Snapshot.$Properties {
            }

            /** Represents a Snapshot. */
            class Snapshot {

                /**
                 * Constructs a new Snapshot.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Snapshot.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Snapshot featureLevel. */
                featureLevel: number;

                /** Snapshot appliedIndex. */
                appliedIndex: number;

                /** Snapshot nodes. */
                nodes: chronik.metadata.v1.Node.$Properties[];

                /** Snapshot topics. */
                topics: chronik.metadata.v1.Topic.$Properties[];

                /** Snapshot nextProducerId. */
                nextProducerId: number;

                /** Snapshot appliedProposals. */
                appliedProposals: chronik.metadata.v1.AppliedProposal.$Properties[];

                /** Snapshot clusterFeatureLevel. */
                clusterFeatureLevel: number;

                /** Snapshot seats. */
                seats: chronik.metadata.v1.SeatNode.$Properties[];

                /** Snapshot birth. */
                birth: string;

                /** Snapshot nodeConfigs. */
                nodeConfigs: chronik.metadata.v1.NodeConfigs.$Properties[];

                /** Snapshot access. */
                access: chronik.metadata.v1.AccessEntry.$Properties[];

                /** Snapshot groupConfigs. */
                groupConfigs: chronik.metadata.v1.GroupConfigs.$Properties[];

                /** Snapshot pendingRebalance. */
                pendingRebalance?: (chronik.metadata.v1.PendingRebalance.$Properties|null);

                /**
                 * Encodes the specified Snapshot message. Does not implicitly {@link chronik.metadata.v1.Snapshot.verify|verify} messages.
                 * @param message Snapshot message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Snapshot.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Snapshot message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Snapshot & chronik.metadata.v1.Snapshot.$Shape} Snapshot
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Snapshot & chronik.metadata.v1.Snapshot.$Shape;
            }

            namespace Snapshot {

                /** Properties of a Snapshot. */
                interface $Properties {

                    /** Snapshot featureLevel */
                    featureLevel?: (number|null);

                    /** Snapshot appliedIndex */
                    appliedIndex?: (number|null);

                    /** Snapshot nodes */
                    nodes?: (chronik.metadata.v1.Node.$Properties[]|null);

                    /** Snapshot topics */
                    topics?: (chronik.metadata.v1.Topic.$Properties[]|null);

                    /** Snapshot nextProducerId */
                    nextProducerId?: (number|null);

                    /** Snapshot appliedProposals */
                    appliedProposals?: (chronik.metadata.v1.AppliedProposal.$Properties[]|null);

                    /** Snapshot clusterFeatureLevel */
                    clusterFeatureLevel?: (number|null);

                    /** Snapshot seats */
                    seats?: (chronik.metadata.v1.SeatNode.$Properties[]|null);

                    /** Snapshot birth */
                    birth?: (string|null);

                    /** Snapshot nodeConfigs */
                    nodeConfigs?: (chronik.metadata.v1.NodeConfigs.$Properties[]|null);

                    /** Snapshot access */
                    access?: (chronik.metadata.v1.AccessEntry.$Properties[]|null);

                    /** Snapshot groupConfigs */
                    groupConfigs?: (chronik.metadata.v1.GroupConfigs.$Properties[]|null);

                    /** Snapshot pendingRebalance */
                    pendingRebalance?: (chronik.metadata.v1.PendingRebalance.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Snapshot. */
                type $Shape = chronik.metadata.v1.Snapshot.$Properties;
            }

            /**
             * Properties of a PendingRebalance.
             * @deprecated Use chronik.metadata.v1.PendingRebalance.$Properties instead.
             */
            interface IPendingRebalance extends chronik.metadata.v1.PendingRebalance.$Properties {
            }

            /** Represents a PendingRebalance. */
            class PendingRebalance {

                /**
                 * Constructs a new PendingRebalance.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.PendingRebalance.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PendingRebalance joined. */
                joined: number[];

                /** PendingRebalance hasStarted. */
                hasStarted: boolean;

                /**
                 * Encodes the specified PendingRebalance message. Does not implicitly {@link chronik.metadata.v1.PendingRebalance.verify|verify} messages.
                 * @param message PendingRebalance message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.PendingRebalance.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PendingRebalance message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.PendingRebalance & chronik.metadata.v1.PendingRebalance.$Shape} PendingRebalance
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.PendingRebalance & chronik.metadata.v1.PendingRebalance.$Shape;
            }

            namespace PendingRebalance {

                /** Properties of a PendingRebalance. */
                interface $Properties {

                    /** PendingRebalance joined */
                    joined?: (number[]|null);

                    /** PendingRebalance hasStarted */
                    hasStarted?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PendingRebalance. */
                type $Shape = chronik.metadata.v1.PendingRebalance.$Properties;
            }

            /**
             * Properties of a GroupConfigs.
             * @deprecated Use chronik.metadata.v1.GroupConfigs.$Properties instead.
             */
            interface IGroupConfigs extends chronik.metadata.v1.GroupConfigs.$Properties {
            }

            /** Represents a GroupConfigs. */
            class GroupConfigs {

                /**
                 * Constructs a new GroupConfigs.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.GroupConfigs.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** GroupConfigs groupId. */
                groupId: string;

                /** GroupConfigs configs. */
                configs: chronik.metadata.v1.Config.$Properties[];

                /**
                 * Encodes the specified GroupConfigs message. Does not implicitly {@link chronik.metadata.v1.GroupConfigs.verify|verify} messages.
                 * @param message GroupConfigs message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.GroupConfigs.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a GroupConfigs message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.GroupConfigs & chronik.metadata.v1.GroupConfigs.$Shape} GroupConfigs
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.GroupConfigs & chronik.metadata.v1.GroupConfigs.$Shape;
            }

            namespace GroupConfigs {

                /** Properties of a GroupConfigs. */
                interface $Properties {

                    /** GroupConfigs groupId */
                    groupId?: (string|null);

                    /** GroupConfigs configs */
                    configs?: (chronik.metadata.v1.Config.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a GroupConfigs. */
                type $Shape = chronik.metadata.v1.GroupConfigs.$Properties;
            }

            /**
             * Properties of a NodeConfigs.
             * @deprecated Use chronik.metadata.v1.NodeConfigs.$Properties instead.
             */
            interface INodeConfigs extends chronik.metadata.v1.NodeConfigs.$Properties {
            }

            /** Represents a NodeConfigs. */
            class NodeConfigs {

                /**
                 * Constructs a new NodeConfigs.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.NodeConfigs.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** NodeConfigs nodeId. */
                nodeId?: (number|null);

                /** NodeConfigs configs. */
                configs: chronik.metadata.v1.Config.$Properties[];

                /**
                 * Encodes the specified NodeConfigs message. Does not implicitly {@link chronik.metadata.v1.NodeConfigs.verify|verify} messages.
                 * @param message NodeConfigs message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.NodeConfigs.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a NodeConfigs message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.NodeConfigs & chronik.metadata.v1.NodeConfigs.$Shape} NodeConfigs
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.NodeConfigs & chronik.metadata.v1.NodeConfigs.$Shape;
            }

            namespace NodeConfigs {

                /** Properties of a NodeConfigs. */
                interface $Properties {

                    /** NodeConfigs nodeId */
                    nodeId?: (number|null);

                    /** NodeConfigs configs */
                    configs?: (chronik.metadata.v1.Config.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a NodeConfigs. */
                type $Shape = chronik.metadata.v1.NodeConfigs.$Properties;
            }

            /**
             * Properties of a Node.
             * @deprecated Use chronik.metadata.v1.Node.$Properties instead.
             */
            interface INode extends chronik.metadata.v1.Node.$Properties {
            }

            /** Represents a Node. */
            class Node {

                /**
                 * Constructs a new Node.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Node.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Node nodeId. */
                nodeId: number;

                /** Node incarnation. */
                incarnation: string;

                /** Node directoryId. */
                directoryId: string;

                /** Node nodeEpoch. */
                nodeEpoch: number;

                /** Node fenced. */
                fenced: boolean;

                /** Node endpoints. */
                endpoints: chronik.metadata.v1.Endpoint.$Properties[];

                /** Node rack. */
                rack?: (string|null);

                /** Node controller. */
                controller?: (chronik.metadata.v1.Endpoint.$Properties|null);

                /** Node electionTerms. */
                electionTerms?: (chronik.metadata.v1.ElectionTerms.$Properties|null);

                /** Node directoryStarts. */
                directoryStarts: number;

                /** Node diskFull. */
                diskFull: boolean;

                /** Node machine. */
                machine: number;

                /**
                 * Encodes the specified Node message. Does not implicitly {@link chronik.metadata.v1.Node.verify|verify} messages.
                 * @param message Node message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Node.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Node message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Node & chronik.metadata.v1.Node.$Shape} Node
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Node & chronik.metadata.v1.Node.$Shape;
            }

            namespace Node {

                /** Properties of a Node. */
                interface $Properties {

                    /** Node nodeId */
                    nodeId?: (number|null);

                    /** Node incarnation */
                    incarnation?: (string|null);

                    /** Node directoryId */
                    directoryId?: (string|null);

                    /** Node nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** Node fenced */
                    fenced?: (boolean|null);

                    /** Node endpoints */
                    endpoints?: (chronik.metadata.v1.Endpoint.$Properties[]|null);

                    /** Node rack */
                    rack?: (string|null);

                    /** Node controller */
                    controller?: (chronik.metadata.v1.Endpoint.$Properties|null);

                    /** Node electionTerms */
                    electionTerms?: (chronik.metadata.v1.ElectionTerms.$Properties|null);

                    /** Node directoryStarts */
                    directoryStarts?: (number|null);

                    /** Node diskFull */
                    diskFull?: (boolean|null);

                    /** Node machine */
                    machine?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Node. */
                type $Shape = chronik.metadata.v1.Node.$Properties;
            }

            /**
             * Properties of a Topic.
             * @deprecated Use chronik.metadata.v1.Topic.$Properties instead.
             */
            interface ITopic extends chronik.metadata.v1.Topic.$Properties {
            }

            /** Represents a Topic. */
            class Topic {

                /**
                 * Constructs a new Topic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Topic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Topic topicId. */
                topicId: Uint8Array;

                /** Topic name. */
                name: string;

                /** Topic partitions. */
                partitions: chronik.metadata.v1.Partition.$Properties[];

                /** Topic configs. */
                configs: chronik.metadata.v1.Config.$Properties[];

                /** Topic internal. */
                internal: boolean;

                /**
                 * Encodes the specified Topic message. Does not implicitly {@link chronik.metadata.v1.Topic.verify|verify} messages.
                 * @param message Topic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Topic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Topic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Topic & chronik.metadata.v1.Topic.$Shape} Topic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Topic & chronik.metadata.v1.Topic.$Shape;
            }

            namespace Topic {

                /** Properties of a Topic. */
                interface $Properties {

                    /** Topic topicId */
                    topicId?: (Uint8Array|null);

                    /** Topic name */
                    name?: (string|null);

                    /** Topic partitions */
                    partitions?: (chronik.metadata.v1.Partition.$Properties[]|null);

                    /** Topic configs */
                    configs?: (chronik.metadata.v1.Config.$Properties[]|null);

                    /** Topic internal */
                    internal?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Topic. */
                type $Shape = chronik.metadata.v1.Topic.$Properties;
            }

            /**
             * Properties of a Partition.
             * @deprecated Use chronik.metadata.v1.Partition.$Properties instead.
             */
            interface IPartition extends chronik.metadata.v1.Partition.$Properties {
            }

            /** Represents a Partition. */
            class Partition {

                /**
                 * Constructs a new Partition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Partition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Partition replicas. */
                replicas: number[];

                /** Partition isr. */
                isr: number[];

                /** Partition leader. */
                leader: number;

                /** Partition leaderEpoch. */
                leaderEpoch: number;

                /** Partition partitionEpoch. */
                partitionEpoch: number;

                /** Partition awaitsDirectoryId. */
                awaitsDirectoryId?: (string|null);

                /** Partition failed. */
                failed: number[];

                /** Partition eligibleLeaderReplicas. */
                eligibleLeaderReplicas: number[];

                /** Partition adding. */
                adding: number[];

                /** Partition removing. */
                removing: number[];

                /** Partition uncleanElection. */
                uncleanElection?: (chronik.metadata.v1.UncleanElection.$Properties|null);

                /** Partition unproven. */
                unproven: number[];

                /** Partition replicasWanted. */
                replicasWanted: number;

                /** Partition leaderSinceEpoch. */
                leaderSinceEpoch?: (number|null);

                /** Partition losses. */
                losses: chronik.metadata.v1.LogLoss.$Properties[];

                /**
                 * Encodes the specified Partition message. Does not implicitly {@link chronik.metadata.v1.Partition.verify|verify} messages.
                 * @param message Partition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Partition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Partition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Partition & chronik.metadata.v1.Partition.$Shape} Partition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Partition & chronik.metadata.v1.Partition.$Shape;
            }

            namespace Partition {

                /** Properties of a Partition. */
                interface $Properties {

                    /** Partition replicas */
                    replicas?: (number[]|null);

                    /** Partition isr */
                    isr?: (number[]|null);

                    /** Partition leader */
                    leader?: (number|null);

                    /** Partition leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** Partition partitionEpoch */
                    partitionEpoch?: (number|null);

                    /** Partition awaitsDirectoryId */
                    awaitsDirectoryId?: (string|null);

                    /** Partition failed */
                    failed?: (number[]|null);

                    /** Partition eligibleLeaderReplicas */
                    eligibleLeaderReplicas?: (number[]|null);

                    /** Partition adding */
                    adding?: (number[]|null);

                    /** Partition removing */
                    removing?: (number[]|null);

                    /** Partition uncleanElection */
                    uncleanElection?: (chronik.metadata.v1.UncleanElection.$Properties|null);

                    /** Partition unproven */
                    unproven?: (number[]|null);

                    /** Partition replicasWanted */
                    replicasWanted?: (number|null);

                    /** Partition leaderSinceEpoch */
                    leaderSinceEpoch?: (number|null);

                    /** Partition losses */
                    losses?: (chronik.metadata.v1.LogLoss.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Partition. */
                type $Shape = chronik.metadata.v1.Partition.$Properties;
            }

            /**
             * Properties of a LogLoss.
             * @deprecated Use chronik.metadata.v1.LogLoss.$Properties instead.
             */
            interface ILogLoss extends chronik.metadata.v1.LogLoss.$Properties {
            }

            /** Represents a LogLoss. */
            class LogLoss {

                /**
                 * Constructs a new LogLoss.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.LogLoss.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LogLoss leaderEpoch. */
                leaderEpoch: number;

                /** LogLoss endOffset. */
                endOffset: number;

                /**
                 * Encodes the specified LogLoss message. Does not implicitly {@link chronik.metadata.v1.LogLoss.verify|verify} messages.
                 * @param message LogLoss message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.LogLoss.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LogLoss message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.LogLoss & chronik.metadata.v1.LogLoss.$Shape} LogLoss
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.LogLoss & chronik.metadata.v1.LogLoss.$Shape;
            }

            namespace LogLoss {

                /** Properties of a LogLoss. */
                interface $Properties {

                    /** LogLoss leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** LogLoss endOffset */
                    endOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LogLoss. */
                type $Shape = chronik.metadata.v1.LogLoss.$Properties;
            }

            /**
             * Properties of an UncleanElection.
             * @deprecated Use chronik.metadata.v1.UncleanElection.$Properties instead.
             */
            interface IUncleanElection extends chronik.metadata.v1.UncleanElection.$Properties {
            }

            /** Represents an UncleanElection. */
            class UncleanElection {

                /**
                 * Constructs a new UncleanElection.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.UncleanElection.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** UncleanElection requested. */
                requested: boolean;

                /** UncleanElection offers. */
                offers: chronik.metadata.v1.Offer.$Properties[];

                /** UncleanElection leaderEpoch. */
                leaderEpoch?: (number|null);

                /** UncleanElection endOffset. */
                endOffset: number;

                /**
                 * Encodes the specified UncleanElection message. Does not implicitly {@link chronik.metadata.v1.UncleanElection.verify|verify} messages.
                 * @param message UncleanElection message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.UncleanElection.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an UncleanElection message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.UncleanElection & chronik.metadata.v1.UncleanElection.$Shape} UncleanElection
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.UncleanElection & chronik.metadata.v1.UncleanElection.$Shape;
            }

            namespace UncleanElection {

                /** Properties of an UncleanElection. */
                interface $Properties {

                    /** UncleanElection requested */
                    requested?: (boolean|null);

                    /** UncleanElection offers */
                    offers?: (chronik.metadata.v1.Offer.$Properties[]|null);

                    /** UncleanElection leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** UncleanElection endOffset */
                    endOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an UncleanElection. */
                type $Shape = chronik.metadata.v1.UncleanElection.$Properties;
            }

            /**
             * Properties of an Offer.
             * @deprecated Use chronik.metadata.v1.Offer.$Properties instead.
             */
            interface IOffer extends chronik.metadata.v1.Offer.$Properties {
            }

            /** Represents an Offer. */
            class Offer {

                /**
                 * Constructs a new Offer.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.Offer.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Offer nodeId. */
                nodeId: number;

                /** Offer nodeEpoch. */
                nodeEpoch: number;

                /** Offer lastEpoch. */
                lastEpoch?: (number|null);

                /** Offer endOffset. */
                endOffset: number;

                /**
                 * Encodes the specified Offer message. Does not implicitly {@link chronik.metadata.v1.Offer.verify|verify} messages.
                 * @param message Offer message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.Offer.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Offer message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.Offer & chronik.metadata.v1.Offer.$Shape} Offer
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.Offer & chronik.metadata.v1.Offer.$Shape;
            }

            namespace Offer {

                /** Properties of an Offer. */
                interface $Properties {

                    /** Offer nodeId */
                    nodeId?: (number|null);

                    /** Offer nodeEpoch */
                    nodeEpoch?: (number|null);

                    /** Offer lastEpoch */
                    lastEpoch?: (number|null);

                    /** Offer endOffset */
                    endOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Offer. */
                type $Shape = chronik.metadata.v1.Offer.$Properties;
            }

            /**
             * Properties of an AppliedProposal.
             * @deprecated Use chronik.metadata.v1.AppliedProposal.$Properties instead.
             */
            interface IAppliedProposal extends chronik.metadata.v1.AppliedProposal.$Properties {
            }

            /** Represents an AppliedProposal. */
            class AppliedProposal {

                /**
                 * Constructs a new AppliedProposal.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: chronik.metadata.v1.AppliedProposal.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AppliedProposal proposer. */
                proposer: number;

                /** AppliedProposal incarnation. */
                incarnation: string;

                /** AppliedProposal sequence. */
                sequence: number;

                /** AppliedProposal index. */
                index: number;

                /**
                 * Encodes the specified AppliedProposal message. Does not implicitly {@link chronik.metadata.v1.AppliedProposal.verify|verify} messages.
                 * @param message AppliedProposal message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: chronik.metadata.v1.AppliedProposal.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AppliedProposal message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {chronik.metadata.v1.AppliedProposal & chronik.metadata.v1.AppliedProposal.$Shape} AppliedProposal
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): chronik.metadata.v1.AppliedProposal & chronik.metadata.v1.AppliedProposal.$Shape;
            }

            namespace AppliedProposal {

                /** Properties of an AppliedProposal. */
                interface $Properties {

                    /** AppliedProposal proposer */
                    proposer?: (number|null);

                    /** AppliedProposal incarnation */
                    incarnation?: (string|null);

                    /** AppliedProposal sequence */
                    sequence?: (number|null);

                    /** AppliedProposal index */
                    index?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AppliedProposal. */
                type $Shape = chronik.metadata.v1.AppliedProposal.$Properties;
            }
        }
    }
}
