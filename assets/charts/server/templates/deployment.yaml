apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "<chart>.fullname" . }}
  labels: {{- include "<chart>.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels: {{- include "<chart>.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "<chart>.labels" . | nindent 8 }}
      annotations:
        {{- /* A new message changes the Pod template, so the Pods are replaced. */}}
        checksum/message: {{ .Values.message | toString | sha256sum | quote }}
    spec:
      containers:
        - name: {{ .Chart.Name }}
          image: {{ include "<chart>.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: <port>
          readinessProbe:
            httpGet:
              path: /
              port: http
            periodSeconds: 5
          {{- with .Values.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- if or .Values.message .Values.extraEnvVars }}
          env:
            {{- with .Values.message }}
            - name: TEXT
              value: {{ quote . }}
            {{- end }}
            {{- with .Values.extraEnvVars }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- end }}
      {{- if .Values.message }}
          volumeMounts:
            - name: site
              mountPath: <root>
      volumes:
        - name: site
          configMap:
            name: {{ include "<chart>.fullname" . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
