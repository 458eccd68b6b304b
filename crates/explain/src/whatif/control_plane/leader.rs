//! Leader failover of the scheduler and the controller manager.

use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::component::Role;

use crate::whatif::failure::What;
use crate::whatif::situation::Situation;
use crate::whatif::timing::TAKEOVER;
use crate::whatif::{Course, Fate, Moment, sources};

/// Adds the failover to a course, or the outage if there is no standby.
pub(crate) fn describe(s: &Situation<'_>, course: &mut Course) {
    let fails = |what| s.failures.iter().any(|it| it.what == what);
    let cluster = s.known.cluster;
    let lease = || {
        command!("kubectl -n kube-system get lease kube-scheduler kube-controller-manager")
            .step(phrase!("the current leaders", "当前的领导者"))
    };
    for (what, role) in [(What::Scheduler, Role::Scheduler), (What::Controllers, Role::ControllerManager)] {
        if !fails(what) {
            continue;
        }
        let pods: Vec<_> = cluster.pods_of(role).filter(|it| it.is_ready() != Some(false)).collect();
        let moment = if pods.len() == 1 {
            let what = if what == What::Scheduler {
                phrase!(
                    "No scheduler is running: new pods stay Pending with no events.",
                    "没有调度器：新 Pod 停在 Pending，且没有任何事件。"
                )
            } else {
                phrase!(
                    "No controllers are running: pods are not replaced, nodes are not marked NotReady, and Service endpoints are not updated.",
                    "没有控制器工作：Pod 不会被替换，节点不会被标记为 NotReady，Service 也得不到变化。"
                )
            };
            let rule =
                phrase!("There is no standby instance. The kubelet restarts the container.", "没有其他实例可以接管。kubelet 会重启它。");
            Moment::new((0, 0), what, rule, sources::COMPONENTS)
        } else {
            let what = phrase!(
                "A standby instance takes over. Changes wait until then; running pods are not affected.",
                "另一个实例接管。在此之前不会有新的动作；已在运行的不受影响。"
            );
            Moment::new(TAKEOVER, what, rule(), sources::LEASES)
        };
        course.moments.push(moment.touch(pods.iter().take(1).map(|it| &it.id), Fate::Stopped));
        if pods.is_empty() {
            let ask = command!("kubectl get pods -n kube-system -o wide").step(phrase!("the number of instances", "有几个实例"));
            course
                .assume(phrase!("A standby instance exists, although the paste shows none.", "还有其他实例：文本中没有显示。"), Some(ask));
        }
    }
    let hit = s.control.servers.0.iter().any(|node| s.off.contains(node) || s.cut.contains(node));
    match s.control.leader_lost.filter(|_| hit) {
        Some(true) => course.moments.push(Moment::new(
            TAKEOVER,
            phrase!(
                "A standby controller manager takes over. It restarts the node timeouts, which delays the following steps.",
                "另一个控制器管理器接管。它从此刻起重新计算节点的静默时间，因此后续步骤都会推迟。"
            ),
            rule(),
            sources::LEASES,
        )),
        None if hit => course.assume(
            phrase!(
                "The active controller manager is on another node. Otherwise, failover delays the following steps by about half a minute.",
                "当前的控制器管理器在其他节点上。否则，故障切换会使后续步骤推迟约半分钟。"
            ),
            Some(lease()),
        ),
        _ => {}
    }
}

fn rule() -> porthole_base::i18n::Phrase {
    phrase!(
        "The leader's Lease lasts 15 s, and standbys retry every 2 to 4.4 s. After a clean shutdown, failover can take only a few seconds.",
        "领导者的 Lease 有效期为 15 秒，备用实例每 2 到 4.4 秒重试一次。正常退出时，切换可能只需几秒。"
    )
}
