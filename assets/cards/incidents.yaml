# Review cards that draw an incident. Each comes up with a lesson by which all that it needs has been taught.
- name: incident-config
  incident: config
  concept: config
  lessons: [config]
  title: {en: An incident about configuration, zh-Hant: 與設定有關的事故, zh-Hans: 与配置有关的事故}
- name: incident-network
  incident: network
  concept: service
  lessons: [nothing-answers]
  title: {en: An incident about the network, zh-Hant: 與網路有關的事故, zh-Hans: 与网络有关的事故}
- name: incident-resources
  incident: resources
  concept: resources
  lessons: [oom]
  title: {en: An incident about resources, zh-Hant: 與資源有關的事故, zh-Hans: 与资源有关的事故}
- name: incident-storage
  incident: storage
  concept: storage-class
  lessons: [claims]
  title: {en: An incident about storage, zh-Hant: 與儲存有關的事故, zh-Hans: 与存储有关的事故}
