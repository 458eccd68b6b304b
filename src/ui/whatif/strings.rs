//! User-facing text of what-if.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};
use porthole_explain::whatif::failure::What;

pub(crate) const HEADING: Text = text!("What if something fails?", "如果发生故障？");
pub(crate) const THIS: Text = text!("What if this fails?", "如果它发生故障？");
pub(crate) const WEAK: Text = text!("Single points of failure", "单点故障");
pub(crate) const NONE: Text = text!(
    "None found among the control plane, DNS, ingress and storage. Node failures are checked for the pods whose node is shown, as with `-o wide`.",
    "控制平面、DNS、入口和存储中未发现。节点故障只针对显示了所在节点的 Pod 进行检查，例如 `-o wide` 的输出。"
);
pub(super) const UNRANKED: Text = text!(
    "Not checked: this text has no complete list of pods, or too many nodes. Run `porthole whatif` on the full output to find single points of failure.",
    "未检查：这份文本没有完整的 Pod 列表，或节点过多。请对完整输出执行 `porthole whatif` 来查找单点故障。"
);
pub(crate) const CHOOSE: Text = text!("Choose what fails", "选择故障对象");
pub(crate) const NODE_ACTION: Text = text!("What happens to the node", "对节点的操作");
pub(crate) const OR_STOP: Text = text!("Or stop a component", "或停止一个组件");
pub(crate) const CHOOSE_MORE: Text = text!("For other failures, select a part in the diagram.", "要模拟其他故障，请在图中选择一个部分。");
pub(crate) const TAB: Text = text!("What if?", "故障模拟");
pub(crate) const UNDO: Text = text!("Undo", "撤销");
pub(crate) const TRY: Text = text!("Simulate a failure", "故障模拟");
pub(crate) const RUN: Text = text!("Play", "播放");
pub(crate) const PAUSE: Text = text!("Pause", "暂停");
pub(crate) const BACK: Text = text!("Previous step", "上一步");
pub(crate) const NEXT: Text = text!("Next step", "下一步");
pub(crate) const CLOCK: Text = text!("Time since failure", "故障后的时间");
pub(crate) const MOMENTS: Text = text!("What happens", "会发生什么");
pub(crate) const ACT: Text = text!("Action needed", "需要处理");
pub(crate) const PLACEMENT: Text =
    text!("The scheduler chooses the nodes. The diagram shows one possible placement.", "实际节点由调度器决定。图中只是一种可能的分布。");
pub(crate) const WORKS: Text = text!("Still works", "仍然正常");
pub(crate) const ASSUMED: Text = text!("Assumptions", "假设");
pub(crate) const ASK: Text = text!("To find out, run", "可用以下命令确认");

/// The short name of a component that can fail.
pub(crate) const fn part(what: What) -> Text {
    match what {
        What::Balancer => text!("API address", "API 入口"),
        What::Dns => text!("cluster DNS", "集群 DNS"),
        What::Scheduler => text!("active scheduler", "当前的调度器"),
        _ => text!("active controller manager", "当前的控制器管理器"),
    }
}

/// The label of the button for a failure.
pub(crate) const fn act(what: What) -> Text {
    match what {
        What::Power | What::Zone => text!("Power off", "断电"),
        What::CutOff => text!("Disconnect network", "断网"),
        What::Drain => text!("Drain", "排空"),
        What::Network => text!("Stop the network agent", "停止网络代理"),
        What::Etcd => text!("Stop etcd", "停止 etcd"),
        What::ApiServer => text!("Stop the API server", "停止 API Server"),
        _ => text!("Stop", "停止"),
    }
}

/// `After 5 min`.
pub(crate) fn after(clock: &Phrase) -> Phrase {
    phrase!("After {clock}", "{clock}后", clock = clock)
}

/// `If worker-1 loses power`.
pub(crate) fn if_it(what: &Phrase) -> Phrase {
    phrase!("If {what}", "{what}", what = what)
}
