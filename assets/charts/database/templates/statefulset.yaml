apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "<chart>.fullname" . }}
  labels: {{- include "<chart>.labels" . | nindent 4 }}
spec:
  replicas: 1
  serviceName: {{ include "<chart>.fullname" . }}
  selector:
    matchLabels: {{- include "<chart>.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "<chart>.labels" . | nindent 8 }}
    spec:
      containers:
        - name: {{ .Chart.Name }}
          image: {{ include "<chart>.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: <args>
          env:
            - name: <passwordVariable>
              valueFrom:
                secretKeyRef:
                  name: {{ include "<chart>.fullname" . }}
                  key: password
          ports:
            - name: <portName>
              containerPort: <servicePort>
          readinessProbe:
            tcpSocket:
              port: <portName>
            periodSeconds: 5
          {{- with .Values.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts:
            - name: data
              mountPath: <root>
              subPath: data
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  {{- else }}
      volumes:
        - name: data
          emptyDir: {}
  {{- end }}
