{{- /* Without a cluster, as in `helm lint`, any namespace works. */ -}}
{{- if and (lookup "v1" "Namespace" "" "kube-system") (ne .Release.Namespace "rekindle-system") -}}
  {{- fail "the admission policies name the controller's namespace; add: --namespace rekindle-system --create-namespace" -}}
{{- end -}}
{{- $installed := lookup "apps/v1" "Deployment" "rekindle-system" "rekindle-controller" | dig "metadata" "annotations" "meta.helm.sh/release-name" .Release.Name -}}
{{- if ne $installed .Release.Name -}}
  {{- fail (printf "a cluster has one Rekindle, and this one has the release %s; upgrade that instead" $installed) -}}
{{- end -}}

{{- $foreignNamespace := eq (include "rekindle.foreignNamespace" .) "true" -}}
{{- range include "rekindle.rendered" (dict "files" .Files "name" "install.yaml") | splitList "\n---\n" -}}
  {{- $object := include "rekindle.relocated" (list . $.Values) | fromJson -}}
  {{- $wanted := true -}}
  {{- if hasPrefix "MutatingAdmissionPolicy" $object.kind -}}
    {{- $wanted = eq (include "rekindle.mutates" $) "true" -}}
  {{- else if and (eq $object.kind "CustomResourceDefinition") $.Release.IsInstall ($.Files.Get (print "crds/" (trimPrefix "etcdbackup" $object.spec.names.plural) ".yaml")) -}}
    {{- /* Helm has just applied crds/, which names the release rekindle. Another release adopts those at its first upgrade. */ -}}
    {{- $wanted = lookup $object.apiVersion $object.kind "" $object.metadata.name | dig "metadata" "annotations" "meta.helm.sh/release-name" $.Release.Name | eq $.Release.Name -}}
  {{- else if and (eq $object.kind "ValidatingAdmissionPolicy") ($.Values.drills).images -}}
    {{- range $object.spec.variables -}}
      {{- if eq .name "etcdImages" -}}
        {{- $_ := set . "expression" (toJson $.Values.drills.images) -}}
      {{- end -}}
    {{- end -}}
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
    {{- include "rekindle.object" (list $object $.Values) -}}
  {{- end -}}
{{- end -}}
