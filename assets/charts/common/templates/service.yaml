apiVersion: v1
kind: Service
metadata:
  name: {{ include "<chart>.fullname" . }}
  labels: {{- include "<chart>.labels" . | nindent 4 }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "<chart>.selectorLabels" . | nindent 4 }}
  ports:
    - name: <portName>
      port: {{ .Values.service.port }}
      targetPort: <portName>
      {{- with .Values.service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
