resources:
- checkout.yaml
configMapGenerator:
- name: settings
  envs: [settings.env]
