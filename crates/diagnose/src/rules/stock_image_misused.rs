//! An official image is run or called in a way that it is known not to support.

mod images;

use porthole_model::pod::is_token_path;
use porthole_model::spec::Node;

use self::images::{Image, User};
use crate::families::wiring::{describe, described, is_unchosen, is_working};
use crate::prelude::*;
use crate::texts::rules_stock_image_misused as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get deploy,sts,svc -o yaml",
    depth: Depth::Cause,
    phases: &[Phase::Run],
    check,
    ..Rule::DEFAULT
};

/// Parts of the names of variables that may move a port.
const PORT_WORDS: [&str; 8] = ["PORT", "CONF", "OPTS", "OPTIONS", "ARGS", "ADDR", "LISTEN", "FLAGS"];

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let is_checked = |it: &&Spec| it.is_complete() && !is_unchosen(input, it);
    let services = input.graph.of_kind("Service").iter().filter(is_checked);
    let mut found: Vec<Candidate> = services.filter_map(|it| wrong_port(input, it)).collect();
    for workload in input.graph.workloads().filter(is_checked) {
        let containers = workload.containers();
        let fault = containers
            .iter()
            .find_map(|it| missing_variable(workload, it).or_else(|| old_data_path(workload, it)).or_else(|| user_zero(workload, it)))
            .or_else(|| containers.iter().find_map(|it| as_root(workload, it)));
        found.extend(fault.filter(|_| !is_working(input, workload)));
    }
    found
}

fn variables(container: &Node) -> Vec<&str> {
    container.select("env.*.name").into_iter().filter_map(Node::text).collect()
}

/// Whether nothing in a container can move the port of its image.
fn has_default_port(container: &Node, image: &Image) -> bool {
    let is_data = |path: &str| is_token_path(path) || image.data.iter().any(|it| path.starts_with(it));
    container.select("command|args|envFrom|lifecycle.*").is_empty()
        && !variables(container).iter().any(|name| PORT_WORDS.iter().any(|word| name.contains(word)))
        && container.select("volumeMounts.*.mountPath").iter().all(|it| it.text().is_some_and(is_data))
}

/// The only container of a workload, if it runs an official image on its default port.
fn stock_container(workload: &Spec) -> Option<(&Node, &'static Image)> {
    let containers = workload.running_containers();
    let container = *containers.first().filter(|_| containers.len() == 1 && workload.is_complete())?;
    let (image, _) = images::of(container)?;
    has_default_port(container, image).then_some((container, image))
}

/// No port of a Service leads to one on which the image listens.
fn wrong_port(cluster: &Cluster, service: &Spec) -> Option<Candidate> {
    if service.is_headless() || service.is_external_name() {
        return None;
    }
    let workloads = cluster.graph.selected_workloads(cluster, &service.id);
    let workload = *workloads.first()?;
    let (container, image) = stock_container(workload)?;
    let declared = workload.container_ports();
    // The field with the number that each port leads to: in the Service, or in the container for a named port.
    let mut targets: Vec<(&Spec, &Node)> = Vec::new();
    for port in service.service_ports() {
        let target = port.target?;
        let name = target.literal()?;
        let own = declared.iter().find(|it| it.is(name));
        // A target that differs from the declared ports is a fault of another kind.
        if own.is_none() && !declared.is_empty() {
            return None;
        }
        targets.push(if target.int().is_some() { (service, target) } else { (workload, own?.number) });
    }
    let is_alike = |it: &&Spec| stock_container(it).is_some_and(|(_, other)| other.name == image.name);
    if targets.iter().any(|it| it.1.int().is_none_or(|port| image.ports.contains(&port))) || !workloads.iter().all(is_alike) {
        return None;
    }
    let (holder, field) = *targets.first()?;
    let right = image.ports.first()?.to_string();
    let edit = if field.key == "port" { Edit::add(holder, field, "targetPort", &right) } else { Edit::set(holder, field, &right) };
    Some(
        Candidate::warning(say!(
            title_service_targets,
            service = service.name(),
            target = field.int()?,
            image = image.name,
            workload = described(&workload.id),
            right
        ))
        .likely()
        .about(&service.id)
        .also(vec![workload.id.clone()])
        .why(say!(why_no_argument))
        .fix(say!(fix_point_targetport, right))
        .run(describe(&service.id, say!(shows_target_port)))
        .proof(
            Proof::new(field.span, say!(note_port_receives))
                .and(container.get("image")?.span, say!(note_image_default))
                .with_edit(edit.filter(|_| targets.len() == 1)),
        ),
    )
}

fn missing_variable(workload: &Spec, container: &Node) -> Option<Candidate> {
    let (image, tag) = images::of(container)?;
    let variable = *image.required.first()?;
    let has_variable = variables(container).iter().any(|name| image.required.iter().any(|it| name.starts_with(it)));
    let is_unknown = !container.select("envFrom.*").is_empty() || container.select("env.*.name").iter().any(|it| it.literal().is_none());
    // The entrypoint starts the server only if the arguments are options.
    let is_server = container.select("command.*").is_empty()
        && container.select("args.*").first().is_none_or(|it| it.text().is_some_and(|first| first.starts_with('-')));
    if has_variable || is_unknown || !is_server {
        return None;
    }
    let volumes = workload.pod_spec()?.select("volumes.*");
    let is_empty = |mount: &Node| {
        mount.text_at("mountPath").is_some_and(is_token_path)
            || volumes.iter().any(|it| it.text_at("name") == mount.text_at("name") && !it.select("emptyDir|configMap|secret").is_empty())
    };
    let may_have_data =
        !container.select("volumeMounts.*").into_iter().all(is_empty) || !workload.pod_spec()?.select("initContainers.*").is_empty();
    let is_old = tag.split_once('.').and_then(|(major, _)| major.parse::<u32>().ok()).is_some_and(|major| major < image.required_since);
    let title = say!(title_runs_image, workload = described(&workload.id), image = image.name, variable);
    Some(
        Candidate::with_severity(if may_have_data || is_old { Severity::Info } else { Severity::Warning }, title)
            .likely()
            .about(&workload.id)
            .why(say!(why_image_needs))
            .fix(say!(fix_add_env, variable))
            .run(describe(&workload.id, say!(shows_container_environment)))
            .proof(Proof::new(container.get("image")?.span, say!(note_image_needs))),
    )
}

/// Source: docker-library/postgres, `docker-entrypoint.sh`.
fn old_data_path(workload: &Spec, container: &Node) -> Option<Candidate> {
    let (image, tag) = images::of(container)?;
    let major: u32 = tag.split(['.', '-']).next()?.parse().ok()?;
    if image.name != "postgres"
        || major < 18
        || !container.select("command|envFrom.*").is_empty()
        || variables(container).contains(&"PGDATA")
    {
        return None;
    }
    let mounts = container.select("volumeMounts.*.mountPath");
    let mount = mounts.iter().find(|path| path.text().is_some_and(|path| path.trim_end_matches('/') == "/var/lib/postgresql/data"))?;
    let draft = Candidate::warning(say!(title_data_path, workload = described(&workload.id), major)).likely().about(&workload.id);
    let draft = draft.why(say!(why_data_path)).fix(say!(fix_data_path)).run(describe(&workload.id, say!(shows_containers_start)));
    let proof = Proof::new(mount.span, Wording::Empty).and(container.get("image")?.span, Wording::Empty);
    Some(draft.proof(proof))
}

/// A field of the container's `securityContext`, or else of its pod's.
fn security_setting<'a>(workload: &'a Spec, container: &'a Node, name: &str) -> Option<&'a Node> {
    [container, workload.pod_spec()?].into_iter().find_map(|level| level.get("securityContext")?.get(name))
}

/// The field `runAsNonRoot`, if it is true.
fn root_forbidden<'a>(workload: &'a Spec, container: &'a Node) -> Option<&'a Node> {
    security_setting(workload, container, "runAsNonRoot").filter(|policy| policy.text() == Some("true"))
}

/// This holds for any image.
fn user_zero(workload: &Spec, container: &Node) -> Option<Candidate> {
    let user = security_setting(workload, container, "runAsUser").filter(|user| user.int() == Some(0))?;
    let policy = root_forbidden(workload, container)?;
    let draft = Candidate::warning(say!(title_user_zero, workload = described(&workload.id))).about(&workload.id);
    let draft = draft.why(say!(why_user_zero)).fix(say!(fix_user_zero)).run(describe(&workload.id, say!(shows_containers_start)));
    Some(draft.proof(Proof::new(user.span, Wording::Empty).and(policy.span, say!(note_root_forbidden))))
}

/// Source: kubernetes/kubernetes, `verifyRunAsNonRoot`. It is a remark because admission may add a user, as OpenShift does.
fn as_root(workload: &Spec, container: &Node) -> Option<Candidate> {
    let (image, _) = images::of(container)?;
    let field = root_forbidden(workload, container)?;
    if image.user == User::Numeric || security_setting(workload, container, "runAsUser").is_some() {
        return None;
    }
    let (described, name) = (described(&workload.id), image.name);
    let (title, note) = match image.user {
        User::Named => (say!(title_named_user, workload = described, image = name), say!(note_named_user)),
        _ => (say!(title_sets_runasnonroot, workload = described, image = name), say!(note_image_runs)),
    };
    Some(
        Candidate::info(title)
            .likely()
            .about(&workload.id)
            .why(say!(why_unless_cluster))
            .fix(say!(fix_use_non))
            .run(describe(&workload.id, say!(shows_containers_start)))
            .proof(Proof::new(field.span, say!(note_root_forbidden)).and(container.get("image")?.span, note)),
    )
}
