name:
  en: quorum
  zh: 法定人数
synonyms: [majority, 多数派]
picture:
  en: Like a vote that needs a majority of all members, present or not.
  zh: 表决须超过全体席位的半数，而不是到场者的半数。
# Source: etcd.io/docs/v3.5/faq, "What is failure tolerance?".
what:
  en: "etcd commits a write only when a majority of members has confirmed it: 2 of 3, or 3 of 5. This prevents both sides of a network partition from accepting writes. Failed members count towards the total until they are removed."
  zh: etcd 只承认多数成员确认过的写入：3 个里要 2 个，5 个里要 3 个。这样，彼此失联的两部分绝不会同时做决定。缺席的成员只要没被移除，就仍然计入总数。
check:
  en: Subtract the quorum size from the number of healthy members to get the number of failures etcd can still tolerate. If the result is 0, act now, even if everything works.
  zh: 存活成员数减去所需成员数，就是还能再坏几个。余量为 0 时应立即处理，哪怕眼下一切正常。
without:
  en: Without quorum, etcd has no leader and rejects writes, so nothing can be created, changed or rescheduled. Existing containers keep running.
  zh: 失去法定人数就没有领导者，也无法写入：什么都不能创建、修改或迁移。已在运行的容器会继续运行。
