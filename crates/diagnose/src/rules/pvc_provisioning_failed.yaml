brief:
  title: [Provisioning failed, 卷制备失败]
en:
  summary: A provisioner failed to create a volume.
  title: Volume provisioning failed for PVC {name}
  why: 'The volume could not be created: `{said}`.'
  fix: Fix the error in the event. If it gives no reason, check the log of the driver's controller.
  shows_full_error: the full error message
  shows_driver_controller: the driver's controller, if you need its log
  note_provisioner_error: the provisioner's error
  note_claim_pending: the claim is Pending
zh:
  summary: 制备器创建卷失败。
  title: 无法为 PVC {name} 创建卷
  why: 无法创建卷：`{said}`。
  fix: 修复事件中的错误。如果其中没有说明原因，再查看驱动控制器的日志。
  shows_full_error: 完整的错误消息
  shows_driver_controller: 驱动控制器在哪里，以便需要时查看日志
  note_provisioner_error: 制备器的错误
  note_claim_pending: PVC 处于等待状态
