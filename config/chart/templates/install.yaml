{{- /* The objects in crds/ name their release. Without a cluster, as in `helm lint`, any name works. */ -}}
{{- if and (lookup "v1" "Namespace" "" "kube-system") (ne (print .Release.Namespace "/" .Release.Name) "rekindle-system/rekindle") -}}
  {{- fail (printf "a cluster has one Rekindle, the release rekindle in rekindle-system; run: helm install rekindle rekindle-%s.tgz --namespace rekindle-system --create-namespace" .Chart.Version) -}}
{{- end -}}

{{- $foreignNamespace := eq (include "rekindle.foreignNamespace" .) "true" -}}
{{- range include "rekindle.rendered" (dict "files" .Files "name" "install.yaml") | splitList "\n---\n" -}}
  {{- $object := include "rekindle.relocated" (list . $.Values) | fromJson -}}
  {{- $wanted := true -}}
  {{- if hasPrefix "MutatingAdmissionPolicy" $object.kind -}}
    {{- $wanted = eq (include "rekindle.mutates" $) "true" -}}
  {{- else if eq $object.kind "Namespace" -}}
    {{- $wanted = not $foreignNamespace -}}
  {{- else if eq $object.kind "Deployment" -}}
    {{- include "rekindle.configureController" (list $object $.Values) -}}
  {{- else if and (eq $object.kind "ServiceAccount") (eq $object.metadata.name "rekindle-controller") -}}
    {{- with $.Values.serviceAccount.annotations -}}
      {{- include "rekindle.annotate" (list $object .) -}}
    {{- end -}}
    {{- if $foreignNamespace -}}
      {{- include "rekindle.annotate" (list $object (dict "rekindle.dev/foreign-namespace" "true")) -}}
    {{- end -}}
  {{- end -}}
  {{- if $wanted -}}
    {{- include "rekindle.object" $object -}}
  {{- end -}}
{{- end -}}
