apiVersion: v2
name: CHARTNAME
description: A Helm chart for Kubernetes

# "application" can be installed. "library" only lends named templates to other charts.
type: application

# The version of this chart, as in https://semver.org. Raise it with every change.
version: 0.1.0

# The version of what the chart runs. Here it is the default tag of the image. Keep the quotes.
appVersion: "1.16.0"
