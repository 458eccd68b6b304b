//! The fields that the link for one incident does without if it is too long for a chat.

use crate::reduce::fields::Field;
use crate::reduce::objects::Objects;
use crate::reduce::{Selection, Steps};

/// The fields that say what an object is, what state it is in and what it calls, in YAML and in a description. Keys are in lower case.
const OUTLINE: &str = "apiversion,kind,metadata,name,namespace,spec,status,template,jobtemplate,containers,containerstatuses,initcontainerstatuses,ready,\
    restartcount,restart count,state,running,waiting,terminated,reason,exitcode,exit code,phase,replicas,readyreplicas,availablereplicas,\
    updatedreplicas,desirednumberscheduled,numberready,ownerreferences,controlled by,deletiontimestamp,type,\
    message,involvedobject,revision,node,nodename,roles,unschedulable";

/// What Kubernetes adds to every object of a kind.
const DEFAULTS: &str = "dnspolicy,schedulername,imagepullpolicy,tolerations,allocatedresources,ipfamilies,ipfamilypolicy,clusterips,podips,\
    hostip,hostips,internaltrafficpolicy,sessionaffinity,enableservicelinks,preemptionpolicy,priority,qosclass,serviceaccount,started,user,\
    terminationmessagepath,terminationmessagepolicy,revisionhistorylimit,generatename,blockownerdeletion,protocol,nodeinfo,daemonendpoints";

/// Keys with the step that adds them, with everything inside.
const DETAILS: [(Step, &str); 10] = [
    (Step::Selectors, "port,ports,targetport,labels,selector,rules,subsets,endpoints"),
    (Step::Addresses, "env,envfrom,data,command,args,clusterip,podip,ip,environment"),
    (Step::Times, "creationtimestamp,startedat,finishedat,lasttimestamp,firsttimestamp,eventtime,count,laststate,last state,annotations"),
    (Step::Images, "image,initcontainers,init containers"),
    (Step::Volumes, "volumes,volumemounts,mounts,accessmodes,storageclassname,volumename,claimref"),
    (Step::Placement, "affinity,nodeaffinity,nodeselector,topologyspreadconstraints"),
    (Step::Conditions, "conditions,events"),
    (Step::Generations, "generation,observedgeneration"),
    (Step::Limits, "resources,limits,requests,readinessprobe,livenessprobe,startupprobe,readiness,liveness,startup,allocatable,taints"),
    (Step::Defaults, DEFAULTS),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    Selectors,
    Addresses,
    Times,
    Generations,
    Images,
    Volumes,
    Conditions,
    Limits,
    Placement,
    Rest,
    Defaults,
}

/// Which fields to leave out.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Cut {
    /// Those that no picture shows.
    Undrawn,
    /// The details of all objects but the cause.
    Bystanders,
    Cause,
}

pub(super) const CUTS: [Cut; 3] = [Cut::Undrawn, Cut::Bystanders, Cut::Cause];

pub(super) fn steps(selection: &Selection<'_>, objects: &Objects<'_>, cut: Cut) -> Steps<(Step, bool)> {
    let mut steps = Steps::new();
    for block in selection.outline.blocks() {
        for item in block.items.iter().filter(|item| selection.is_kept(&item.lines)) {
            let is_cause = objects.owner(block, item).is_none_or(|id| objects.is_of_cause(id));
            let status = item.fields.iter().find(|field| field.key(&selection.outline.lines) == "status");
            let mut fields = item.fields.clone();
            while let Some(field) = fields.pop() {
                let is_in_status = status.is_some_and(|status| status.lines.contains(&field.lines.start));
                let Some(step) = step_of(&field, &selection.outline.lines, is_in_status) else {
                    fields.extend(field.inner(&selection.outline.lines));
                    continue;
                };
                if cut == Cut::Undrawn && step == Step::Volumes {
                    let tokens = field.inner(&selection.outline.lines).into_iter().filter(|volume| is_token(volume, selection));
                    steps.entry((Step::Defaults, true)).or_default().extend(tokens.map(|volume| volume.lines.into()));
                }
                let own = match step {
                    Step::Rest | Step::Defaults => Cut::Undrawn,
                    _ if is_cause => Cut::Cause,
                    _ => Cut::Bystanders,
                };
                if own == cut && field.can_be_dropped() && selection.is_kept(&field.lines) && !selection.is_cited(&field.lines) {
                    steps.entry((step, !is_cause)).or_default().push(field.lines.into());
                }
            }
        }
    }
    steps
}

/// The volume with the service account's token, which every pod gets.
fn is_token(volume: &Field, selection: &Selection<'_>) -> bool {
    let lines = selection.outline.lines.get(volume.lines.clone()).unwrap_or_default();
    !selection.is_cited(&volume.lines) && lines.iter().any(|line| line.contains("kube-api-access-"))
}

/// `None` for a part of the outline.
fn step_of(field: &Field, text: &[&str], is_in_status: bool) -> Option<Step> {
    let key = field.key(text);
    let is_among = |keys: &str| keys.split(',').any(|known| known == key);
    // A container's status repeats these from its spec.
    if is_in_status && is_among("volumemounts,resources") {
        return Some(Step::Defaults);
    }
    if key.is_empty() || is_among(OUTLINE) {
        return None;
    }
    let is_container = || field.inner(text).iter().any(|inner| inner.key(text) == "image");
    DETAILS.iter().find(|(_, keys)| is_among(keys)).map(|(step, _)| *step).or_else(|| (!is_container()).then_some(Step::Rest))
}
