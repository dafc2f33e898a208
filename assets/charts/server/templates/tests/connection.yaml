apiVersion: v1
kind: Pod
metadata:
  name: {{ include "<chart>.fullname" . }}-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox
      command: [wget, -qO-, "{{ include "<chart>.fullname" . }}:{{ .Values.service.port }}"]
