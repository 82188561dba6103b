{{/* Rejects an outside listener that would be open by mistake, or that clients could not use. */}}
{{- define "chronik.checkExternal" -}}
{{- $replicas := int .Values.replicas -}}
{{- with include "chronik.external" . | fromJson -}}

{{- if not (or (include "chronik.sasl" $) .allowUnauthenticated) -}}
  {{- include "chronik.fail" (list
    "external.enabled without authentication would let everyone who can reach the port read and delete all data."
    "Set sasl.enabled=true, or accept that with external.allowUnauthenticated=true.") -}}
{{- end -}}

{{- if and .domain .hosts -}}
  {{- fail "external.domain and external.hosts are both set. Remove one of them." -}}
{{- end -}}
{{- if and .certificate (not .domain) (not .hosts) -}}
  {{- include "chronik.fail" (list
    "with TLS, outside clients need host names that the certificate is valid for."
    "Set external.domain or external.hosts.") -}}
{{- end -}}

{{- $perNode := pick . "hosts" "advertisedPorts" "perNodeAnnotations" -}}
{{- if and (eq (len .hosts) 1) (or (eq .type "NodePort") .advertisedPorts) -}}
  {{- $perNode = omit $perNode "hosts" -}}
{{- end -}}
{{- range $value, $entries := $perNode -}}
  {{- if and $entries (lt (len $entries) $replicas) -}}
    {{- fail (printf "external.%s needs an entry for each of the %d nodes." $value $replicas) -}}
  {{- end -}}
{{- end -}}

{{- $addresses := include "chronik.externalAddresses" $ | splitList "," -}}
{{- if ne (len (uniq $addresses)) $replicas -}}
  {{- include "chronik.fail" (list
    (printf "two nodes would advertise the same address: %s." (join ", " $addresses))
    "Give each its own entry in external.hosts or external.advertisedPorts.") -}}
{{- end -}}

{{- if eq .type "NodePort" -}}
  {{- if .sourceRanges -}}
    {{- include "chronik.fail" (list
      "Kubernetes does not apply external.sourceRanges to node ports."
      "Set external.type=LoadBalancer, or remove the ranges and use a firewall.") -}}
  {{- end -}}
  {{- if and (eq (toString .externalTrafficPolicy) "Local") (eq (len .hosts) 1) (gt $replicas 1) -}}
    {{- include "chronik.fail" (list
      "with externalTrafficPolicy=Local, one host does not forward to the nodes on other hosts."
      "Set external.externalTrafficPolicy=Cluster.") -}}
  {{- end -}}
  {{- /* Helm updates one Service at a time, and would stop halfway at a port that another one still has. */ -}}
  {{- $firstPort := int .firstNodePort -}}
  {{- range $service := (lookup "v1" "Service" $.Release.Namespace "").items -}}
    {{- range .spec.ports -}}
      {{- $id := sub (int .nodePort) $firstPort -}}
      {{- $owner := printf "%s-%d-external" (include "chronik.name" $) $id -}}
      {{- if and (ge $id 0) (lt $id $replicas) (ne $service.metadata.name $owner) -}}
        {{- include "chronik.fail" (list
          (printf "node %d needs the node port %v, which the Service %s has." $id .nodePort $service.metadata.name)
          (printf "Set external.firstNodePort to the first of %d unused ports." $replicas)) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- end -}}
{{- end -}}

{{/* The nodes' outside addresses, separated by commas, with a placeholder for a host that only the pod can find. */}}
{{- define "chronik.externalAddresses" -}}
{{- $external := include "chronik.external" . | fromJson -}}
{{- $addresses := list -}}
{{- range $id := until (int .Values.replicas) -}}
  {{- $pod := printf "%s-%d" (include "chronik.name" $) $id -}}
  {{- $isNodePort := eq $external.type "NodePort" -}}
  {{- $host := printf "<%s of %s>" ($isNodePort | ternary "host" "load balancer") $pod -}}
  {{- with $external.domain }}{{ $host = printf "%s.%s" $pod . }}{{ end -}}
  {{- with $external.hosts }}{{ $host = index . (eq (len .) 1 | ternary 0 $id) }}{{ end -}}
  {{- $port := $isNodePort | ternary (add $external.firstNodePort $id) $external.port -}}
  {{- with $external.advertisedPorts }}{{ $port = index . $id }}{{ end -}}
  {{- $addresses = append $addresses (printf "%s:%d" $host (int $port)) -}}
{{- end -}}
{{- join "," $addresses -}}
{{- end -}}
