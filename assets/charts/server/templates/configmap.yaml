{{- if .Values.message }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "<chart>.fullname" . }}
  labels: {{- include "<chart>.labels" . | nindent 4 }}
data:
  index.html: {{ println .Values.message | quote }}
{{- end }}
