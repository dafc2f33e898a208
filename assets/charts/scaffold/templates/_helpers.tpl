{{/* A file whose name starts with _ makes no object. The others use these with "include". */}}

{{/* The name of the application. A label may have 63 characters. */}}
{{- define "CHARTNAME.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The name of the objects: RELEASE-CHART, or RELEASE if that has the chart's name in it. */}}
{{- define "CHARTNAME.fullname" -}}
{{- $chart := .Values.nameOverride | default .Chart.Name }}
{{- $usual := contains $chart .Release.Name | ternary .Release.Name (print .Release.Name "-" $chart) }}
{{- .Values.fullnameOverride | default $usual | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The chart and its version, in a form that a label may have. */}}
{{- define "CHARTNAME.chart" -}}
{{ print .Chart.Name "-" .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The labels by which Pods are selected. They must not change in an upgrade. */}}
{{- define "CHARTNAME.selectorLabels" -}}
app.kubernetes.io/name: {{ include "CHARTNAME.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "CHARTNAME.labels" -}}
helm.sh/chart: {{ include "CHARTNAME.chart" . }}
{{ include "CHARTNAME.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The account under which the Pods run. */}}
{{- define "CHARTNAME.serviceAccountName" -}}
{{- if .Values.serviceAccount.name }}
{{- .Values.serviceAccount.name }}
{{- else if .Values.serviceAccount.create }}
{{- include "CHARTNAME.fullname" . }}
{{- else -}}
default
{{- end }}
{{- end }}
