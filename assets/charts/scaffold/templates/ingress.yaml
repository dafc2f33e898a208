{{- $ingress := .Values.ingress }}
{{- if $ingress.enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "CHARTNAME.fullname" . }}
  labels: {{- include "CHARTNAME.labels" . | nindent 4 }}
  {{- if $ingress.annotations }}
  annotations: {{- $ingress.annotations | toYaml | nindent 4 }}
  {{- end }}
spec:
  {{- if $ingress.className }}
  ingressClassName: {{ $ingress.className }}
  {{- end }}
  {{- if $ingress.tls }}
  tls: {{- $ingress.tls | toYaml | nindent 4 }}
  {{- end }}
  rules:
    {{- range $site := $ingress.hosts }}
    - host: {{ quote $site.host }}
      http:
        paths:
          {{- range $entry := $site.paths }}
          - path: {{ $entry.path }}
            {{- if $entry.pathType }}
            pathType: {{ $entry.pathType }}
            {{- end }}
            backend:
              service:
                name: {{ include "CHARTNAME.fullname" $ }}
                port:
                  number: {{ $.Values.service.port }}
          {{- end }}
    {{- end }}
{{- end }}
