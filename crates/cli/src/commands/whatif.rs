//! `porthole whatif`: the single points of failure, or the effects of a given failure.

use porthole_base::i18n::Phrase;
use porthole_base::text;
use porthole_explain::whatif::course;
use porthole_explain::whatif::failure::read;
use porthole_explain::whatif::ranking::single_points;
use porthole_export::whatif;
use porthole_share::outgoing::Outgoing;

use super::{Command, LARGEST_CLUSTER, PATHS, Table};
use crate::NOT_KUBECTL;
use crate::analysis::analyzed;
use crate::flags::{COLOR, FORMAT, IF, JSON, MASK, MAX_MEMORY};
use crate::options::{Format, Options};
use crate::output::{print_blocks, print_json};
use crate::share;

pub(crate) const WHATIF: Command = Command {
    name: "whatif",
    operands: PATHS,
    summary: text!("simulate the failure of a node or component", "说明节点或其他部分故障后会发生什么"),
    paragraphs: &[
        text!(
            "Simulates a failure: when it is detected, which pods are replaced, which are not, and what needs manual action. Without --if, \
            simulates each single failure in turn and ranks them by impact.",
            "说明集群的某个部分故障后会发生什么：何时被发现，哪些 Pod 会被替换，哪些不会，以及需要人工处理什么。\
            不带 --if 时，逐一尝试每种单点故障，并按损失大小排序。"
        ),
        LARGEST_CLUSTER,
    ],
    flags: &[IF, FORMAT, JSON, MASK, MAX_MEMORY, COLOR],
    tables: &[Table {
        title: text!("Failures", "故障"),
        rows: &[
            ("node NAME", text!("a node loses power", "节点断电")),
            ("cut-off NAME", text!("a node loses its network but keeps running", "节点断网，但继续运行")),
            ("zone NAME", text!("all nodes in a zone lose power", "可用区内所有节点断电")),
            ("drain NAME", text!("a node is drained", "排空节点")),
            ("etcd NAME", text!("the etcd member on a node stops", "节点上的 etcd 成员停止")),
            ("api-server NAME", text!("the API server on a node stops", "节点上的 API Server 停止")),
            ("network NAME", text!("the network agent on a node stops", "节点上的网络代理停止")),
            ("pod NAMESPACE/NAME", text!("a pod's containers stop", "Pod 的容器停止")),
            ("scheduler, controller-manager, load-balancer, dns", text!("that component stops", "该组件停止")),
        ],
    }],
    examples: &[
        "porthole whatif outputs/",
        "porthole whatif --if 'node worker-2' nodes.txt pods.txt",
        "porthole whatif --if 'drain worker-2' outputs/",
    ],
    run: simulate,
};

fn simulate(options: &Options) -> Result<u8, Phrase> {
    let (session, report) = analyzed(&options.paths(0)?, options)?;
    let outgoing = share::for_format(&session, &report, options)?;
    let report = outgoing.as_ref().map_or(&report, Outgoing::report);
    if !report.understood() {
        return Ok(NOT_KUBECTL);
    }
    let (failures, lang) = (options.failures.join(","), options.lang);
    let (blocks, json) = if failures.is_empty() {
        let (points, tried) = single_points(&report.cluster);
        (whatif::ranking(&points, tried, lang), whatif::ranking_json(&points, tried, lang))
    } else {
        let course = course(&report.cluster, &read(&report.cluster, &failures)?);
        (whatif::course(&course, lang), whatif::course_json(&course, lang))
    };
    if options.format == Format::Json { print_json(&json) } else { print_blocks(&blocks, options) }.map(|()| 0)
}
