{{- with .Values.destination.spec -}}
  {{- $metadata := dict "name" $.Values.destination.name "labels" (dict "app.kubernetes.io/version" $.Chart.AppVersion) -}}
  {{- include "rekindle.object" (dict "apiVersion" "rekindle.dev/v1alpha1" "kind" "EtcdBackupDestination" "metadata" $metadata "spec" .) -}}
{{- end -}}
