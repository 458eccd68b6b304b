brief:
  title: [Several default classes, 有多个默认存储类]
en:
  summary: More than one StorageClass is marked as default.
  title: '{n} StorageClasses are marked as default: {which}'
  why_multiple_defaults: With multiple defaults, this Kubernetes version rejects PVCs that do not specify a StorageClass.
  why_pvc_not: A PVC that does not specify a StorageClass gets the most recently created default, which may not be the one you want.
  fix: Keep one default, and set the annotation `storageclass.kubernetes.io/is-default-class` to `false` on the others.
  shows: which classes are marked `(default)`
  note_default: a default
  note_another_default: another default
zh:
  summary: 有多个默认的 StorageClass。
  title: 有 {n} 个默认的 StorageClass：{which}
  why_multiple_defaults: 该版本在存在多个默认存储类时，会拒绝没有指定存储类的 PVC。
  why_pvc_not: 没有指定存储类的 PVC 会使用最后创建的默认存储类：未必是你想要的。
  fix: 只保留一个：把其余存储类的注解 `storageclass.kubernetes.io/is-default-class` 设为 `false`。
  shows: 默认的存储类后面带有 `(default)`
  note_default: 默认
  note_another_default: 另一个默认
guesses: [why_pvc_not]
