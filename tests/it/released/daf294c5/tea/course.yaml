apiVersion: podlab.dev/v1
kind: Course
title: My course
summary: Run a Pod, and then repair a shop.
notes: Only the trainer reads this, in `podlab handout --teacher` and in a class.

# A lesson is named by its `metadata.name`. `podlab list` shows those that come with podlab.
chapters:
- title: Getting started
  about: Learn what a Pod is, and bring some back.
  lessons: [first-pod, shop-down]

# A lesson takes one of these with `images: [acme/shop]`.
images:
- {name: acme/shop, from: "nginx:1.27", tags: ["1"]}

# `docs outage` shows this entry, and its `terms` lead to it from the stories.
terms:
- name: outage
  title: Outage
  terms: [outage]
  is: A time in which customers get no answer.

# A card comes up in the review once one of its lessons is solved.
cards:
- name: shop-without-replicas
  title: No replicas
  lessons: [shop-down]
  say: The Deployment `${app}` was scaled to zero.
  question:
    ask: What happens to its Service?
    right: It stays, without endpoints
    wrong:
    - {say: It is deleted, reply: A Deployment does not own a Service.}
  because: A Service only selects Pods, and exists without them.
