{{- /* Without lookup, every upgrade would make a new password, which the stored data does not know. */}}
{{- $stored := lookup "v1" "Secret" .Release.Namespace (include "<chart>.fullname" .) | dig "data" "password" "" | b64dec }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "<chart>.fullname" . }}
  labels: {{- include "<chart>.labels" . | nindent 4 }}
data:
  password: {{ coalesce .Values.auth.password $stored (randAlphaNum 16) | toString | b64enc }}
