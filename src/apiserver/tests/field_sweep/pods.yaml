---
{apiVersion: v1, kind: Pod, spec: {containers: [{name: a, image: a}]}}
---
{apiVersion: v1, kind: PodTemplate, template: {spec: {containers: [{name: a, image: a}]}}}
