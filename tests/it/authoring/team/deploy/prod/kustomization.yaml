namespace: shop
resources:
- ../base
images:
- {name: checkout, newName: registry.acme.example/checkout, newTag: 2.4.1}
