# Questions on the KCNA's competency "Community and collaboration". docs/contributing/content.md has their form.

- maps: [KCNA/cloud-native-architecture/community]
  topic: incubating
  ask:
    en: In which order does a project go through the CNCF's levels of maturity?
    zh-Hant: 專案依什麼順序經過 CNCF 的成熟度等級？
    zh-Hans: 项目按什么顺序经过 CNCF 的成熟度等级？
  right: {en: "Sandbox, incubating, graduated", zh-Hant: Sandbox、Incubating、Graduated, zh-Hans: Sandbox、Incubating、Graduated}
  wrong:
  - {en: "Incubating, sandbox, graduated", zh-Hant: Incubating、Sandbox、Graduated, zh-Hans: Incubating、Sandbox、Graduated}
  - {en: "Alpha, beta, stable", zh-Hant: Alpha、Beta、Stable, zh-Hans: Alpha、Beta、Stable}
  - {en: "Proposed, certified, supported", zh-Hant: Proposed、Certified、Supported, zh-Hans: Proposed、Certified、Supported}
  because:
    en: The Technical Oversight Committee decides on each step. Alpha, beta and stable are the stages of a feature of Kubernetes.
    zh-Hant: 每一步都由技術監督委員會決定。Alpha、Beta 和 Stable 是 Kubernetes 功能的階段。
    zh-Hans: 每一步都由技术监督委员会决定。Alpha、Beta 和 Stable 是 Kubernetes 功能的阶段。

- maps: [KCNA/cloud-native-architecture/community]
  topic: KEP
  ask:
    en: How is a large new feature proposed for Kubernetes?
    zh-Hant: 要如何替 Kubernetes 提出重大的新功能？
    zh-Hans: 要如何为 Kubernetes 提出重大的新功能？
  right: {en: "In a KEP, which a SIG reviews", zh-Hant: 撰寫 KEP，由 SIG 審查, zh-Hans: 撰写 KEP，由 SIG 审查}
  wrong:
  - {en: "In an RFC, which the IETF reviews", zh-Hant: 撰寫 RFC，由 IETF 審查, zh-Hans: 撰写 RFC，由 IETF 审查}
  - {en: In a motion to the CNCF's Governing Board, zh-Hant: 向 CNCF 理事會提案, zh-Hans: 向 CNCF 理事会提案}
  - {en: "In a CVE, which the release team reviews", zh-Hant: 提交 CVE，由發布團隊審查, zh-Hans: 提交 CVE，由发布团队审查}
  because:
    en: A Kubernetes Enhancement Proposal describes the design, and what it takes to become alpha, beta and stable. A Special Interest Group owns it.
    zh-Hant: Kubernetes Enhancement Proposal 描述設計，以及進入 Alpha、Beta 和 Stable 的條件。它由一個特別興趣小組（SIG）負責。
    zh-Hans: Kubernetes Enhancement Proposal 描述设计，以及进入 Alpha、Beta 和 Stable 的条件。它由一个特别兴趣小组（SIG）负责。

- maps: [KCNA/cloud-native-architecture/community]
  review: [upgrade]
  ask:
    en: About how many minor versions does the Kubernetes project release in a year?
    zh-Hant: Kubernetes 專案一年大約發布幾個次要版本？
    zh-Hans: Kubernetes 项目一年大约发布几个次版本？
  right: "3"
  wrong:
  - "1"
  - "6"
  - "12"
  because:
    en: A minor version comes about every four months, and gets patches for a little over a year. Patch releases come monthly.
    zh-Hant: 大約每四個月發布一個次要版本，之後提供一年多的修補。修補版本則是每月發布。
    zh-Hans: 大约每四个月发布一个次版本，之后提供一年多的补丁。补丁版本则是每月发布。

- maps: [KCNA/cloud-native-architecture/community]
  topic: Technical Oversight Committee
  ask:
    en: Which body admits projects to the CNCF?
    zh-Hant: 哪個機構決定專案能否加入 CNCF？
    zh-Hans: 哪个机构决定项目能否加入 CNCF？
  right: {en: The Technical Oversight Committee, zh-Hant: 技術監督委員會, zh-Hans: 技术监督委员会}
  wrong:
  - {en: The Kubernetes Steering Committee, zh-Hant: Kubernetes 指導委員會, zh-Hans: Kubernetes 指导委员会}
  - {en: Kubernetes' SIG Architecture, zh-Hant: Kubernetes 的 SIG Architecture, zh-Hans: Kubernetes 的 SIG Architecture}
  - {en: The Open Container Initiative, zh-Hant: Open Container Initiative, zh-Hans: Open Container Initiative}
  because:
    en: The TOC is the CNCF's technical governing body. The Steering Committee and the SIGs belong to Kubernetes, which is one of the projects.
    zh-Hant: 技術監督委員會（TOC）是 CNCF 的技術治理機構。指導委員會和各 SIG 屬於 Kubernetes，而它只是眾多專案之一。
    zh-Hans: 技术监督委员会（TOC）是 CNCF 的技术治理机构。指导委员会和各 SIG 属于 Kubernetes，而它只是众多项目之一。

- maps: [KCNA/cloud-native-architecture/community]
  topic: working group
  ask:
    en: How does a working group differ from a SIG in the Kubernetes project?
    zh-Hant: 在 Kubernetes 專案裡，工作小組和 SIG 有什麼不同？
    zh-Hans: 在 Kubernetes 项目里，工作组和 SIG 有什么不同？
  right: {en: "It is temporary, and owns no code.", zh-Hant: 它是暫時的，而且不擁有程式碼。, zh-Hans: 它是临时的，而且不拥有代码。}
  wrong:
  - {en: It writes the code that a SIG designs., zh-Hant: 它撰寫 SIG 設計好的程式碼。, zh-Hans: 它编写 SIG 设计好的代码。}
  - {en: "It is closed, and meets in private.", zh-Hant: 它不對外開放，會議也不公開。, zh-Hans: 它不对外开放，会议也不公开。}
  - {en: It supervises several SIGs., zh-Hant: 它負責監督好幾個 SIG。, zh-Hans: 它负责监督好几个 SIG。}
  because:
    en: SIGs are lasting groups that own the parts of the project. A working group brings several SIGs together on one topic, and ends when that is done.
    zh-Hant: SIG 是長期存在的團體，擁有專案的各個部分。工作小組讓幾個 SIG 一起處理某個主題，完成後就解散。
    zh-Hans: SIG 是长期存在的团体，拥有项目的各个部分。工作组让几个 SIG 一起处理某个主题，完成后就解散。

- maps: [KCNA/cloud-native-architecture/community]
  topic: conformance
  ask:
    en: What does the mark "Certified Kubernetes" say about a product?
    zh-Hant: 「Certified Kubernetes」標章代表產品具備什麼？
    zh-Hans: “Certified Kubernetes”标志说明产品具备什么？
  right: {en: It has passed the conformance tests., zh-Hant: 它通過了一致性測試。, zh-Hans: 它通过了一致性测试。}
  wrong:
  - {en: It has passed a security audit., zh-Hant: 它通過了安全稽核。, zh-Hans: 它通过了安全审计。}
  - {en: It is built from unchanged source code., zh-Hant: 它以未經修改的原始碼建置。, zh-Hans: 它由未经修改的源代码构建。}
  - {en: It is supported by the CNCF's staff., zh-Hant: 它由 CNCF 的員工提供支援。, zh-Hans: 它由 CNCF 的员工提供支持。}
  because:
    en: The vendor runs a public test suite, and the CNCF reviews the results. That shows that the required APIs behave as expected, so workloads are portable.
    zh-Hant: 廠商執行公開的測試套件，再由 CNCF 審查結果。這表示必要的 API 行為符合預期，所以工作負載可以移植。
    zh-Hans: 厂商运行公开的测试套件，再由 CNCF 审查结果。这说明必需的 API 行为符合预期，所以工作负载可以移植。

- maps: [KCNA/cloud-native-architecture/community]
  topic: minor version
  ask:
    en: For how long does the Kubernetes project publish patches for a minor version?
    zh-Hant: Kubernetes 專案會為一個次要版本提供多久的修補？
    zh-Hans: Kubernetes 项目会为一个次要版本提供多久的补丁？
  right: {en: For a little over a year, zh-Hant: 一年多一點, zh-Hans: 一年多一点}
  wrong:
  - {en: Until the next minor version, zh-Hant: 到下一個次要版本為止, zh-Hans: 到下一个次要版本为止}
  - {en: For about three years, zh-Hant: 大約三年, zh-Hans: 大约三年}
  - {en: "For five years, if it is an LTS", zh-Hant: LTS 版本是五年, zh-Hans: LTS 版本是五年}
  because:
    en: A minor version gets patches for about 14 months, so three versions are maintained at a time. Longer support is something that vendors offer.
    zh-Hant: 每個次要版本大約有 14 個月的修補，所以同時維護的有三個版本。更長的支援是由廠商提供的。
    zh-Hans: 每个次要版本大约有 14 个月的补丁，所以同时维护的有三个版本。更长的支持是由厂商提供的。

- maps: [KCNA/cloud-native-architecture/community]
  topic: maintainers
  ask:
    en: Who decides on the features of a project after it has joined the CNCF?
    zh-Hant: 專案加入 CNCF 之後，由誰決定它的功能？
    zh-Hans: 项目加入 CNCF 之后，由谁决定它的功能？
  right: {en: "Its maintainers, under its own governance", zh-Hant: 它的維護者，依照專案自己的治理規則, zh-Hans: 它的维护者，按照项目自己的治理规则}
  wrong:
  - {en: The company that donated it to the CNCF, zh-Hant: 把它捐給 CNCF 的公司, zh-Hans: 把它捐给 CNCF 的公司}
  - {en: "The Governing Board, by a vote", zh-Hant: 理事會，由成員投票決定, zh-Hans: 理事会，由成员投票决定}
  - {en: The engineers whom the CNCF employs, zh-Hant: CNCF 雇用的工程師, zh-Hans: CNCF 雇用的工程师}
  because:
    en: The foundation gives a project a neutral home, and provides services for it. The project governs itself, and the Governing Board looks after budget and marketing.
    zh-Hant: 基金會為專案提供中立的歸屬和各種服務。專案由自己治理，理事會負責的是預算和行銷。
    zh-Hans: 基金会为项目提供中立的归属和各种服务。项目由自己治理，理事会负责的是预算和市场推广。
