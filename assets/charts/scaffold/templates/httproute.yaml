{{- $route := .Values.httpRoute }}
{{- if $route.enabled }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "CHARTNAME.fullname" . }}
  labels: {{- include "CHARTNAME.labels" . | nindent 4 }}
  {{- if $route.annotations }}
  annotations: {{- $route.annotations | toYaml | nindent 4 }}
  {{- end }}
spec:
  {{- if $route.parentRefs }}
  parentRefs: {{- $route.parentRefs | toYaml | nindent 4 }}
  {{- end }}
  {{- if $route.hostnames }}
  hostnames: {{- $route.hostnames | toYaml | nindent 4 }}
  {{- end }}
  rules:
    {{- range $rule := $route.rules }}
    - matches: {{- $rule.matches | toYaml | nindent 8 }}
      {{- if $rule.filters }}
      filters: {{- $rule.filters | toYaml | nindent 8 }}
      {{- end }}
      backendRefs:
        - name: {{ include "CHARTNAME.fullname" $ }}
          port: {{ $.Values.service.port }}
          weight: 1
    {{- end }}
{{- end }}
