//! Secrets and personal details, planted in arguments, requests, errors and changed values, are in no shared form.

use std::fs;

use porthole::ui::worker::protocol::AnalysisOptions;
use porthole::ui::worker::sharing::{Sharing, TextForm};
use porthole::ui::worker::state::WorkerState;
use porthole_base::i18n::Lang;
use porthole_redact::aliases::HideOptions;
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use serde_json::{Value, json};

use crate::support::parallel;
use crate::support::program::{fed, out, scratch};
use crate::support::share;
use crate::support::source::sources;

/// `IN` is the input, and `OK` a healthy one.
const SHARED_FORMS: [&str; 15] = [
    "diagnose -o markdown IN",
    "diagnose -o assistant IN",
    "diff -o markdown OK IN",
    "whatif -o markdown IN",
    "reach -o markdown till till:80 IN",
    "draw -o svg IN",
    "draw -o mermaid IN",
    "draw -o drawio IN",
    "draw -o svg --view timeline IN",
    "link --review IN",
    "link --review --incident 1 IN",
    "link --review --save unwritten.porthole IN",
    "lesson --key IN",
    "drill --review IN",
    "mcp IN",
];
/// These print nothing of an input, or print it as `diagnose` does.
const OTHER_COMMANDS: [&str; 5] = ["about", "collect", "explain", "open", "shell"];

const PASSWORD: &str = "[A-Z][a-z]{4}[0-9][A-Z][a-z]{5}";
const WORD: &str = "zq[a-z]{6}";
const HOOK_ERROR: &str = r#"Exec lifecycle hook ([enrol §]) for Container "till" in Pod "till-6d8f7b9c54-x2k9p_quay(0f7a3f0e)" failed - error: command 'enrol §' exited with 1: , message: """#;

#[derive(Clone, Copy, Debug)]
enum Site {
    Log,
    /// The log of a ready pod, whose requests are an incident.
    Outage,
    LastWords,
    /// An event with this reason.
    Event(&'static str),
    Argument,
    ChangedArgument,
    /// The pod has it, and its template has another value.
    AdmittedArgument,
    /// A variable without a secret's name, which the rollout has changed.
    ChangedVariable,
    /// In a log, and in a variable with a secret's name.
    Recurring,
    /// A typed command with its output, after the rest.
    Typed,
}

/// Where a value goes, the text around it, and its pattern.
const PLANTS: [(Site, &str, &str); 31] = [
    (Site::Log, r#"198.51.100.2 - § [04/May/2026:09:05:00 +0000] "GET /pay HTTP/1.1" 500 5 "-" "curl""#, WORD),
    (Site::Log, r#"§ - - [04/May/2026:09:05:00 +0000] "GET /pay HTTP/1.1" 502 5"#, r"198\.51\.100\.[1-9]{2}"),
    (Site::Log, r#"10.0.0.2 - - [04/May/2026:09:05:00 +0000] "GET /users/§?q=§ HTTP/1.1" 500 5 "https://a.example/u/§" "curl""#, WORD),
    (Site::Log, r#"{"level":"error","msg":"handled","method":"GET","uri":"/§","status":500}"#, "[A-Z][0-9][a-z]{4}"),
    (Site::Log, r#"[GIN] 2026/05/04 - 09:05:00 | 500 | 2ms | 10.0.0.2 | GET "/users/§""#, WORD),
    (
        Site::Log,
        r#"[error] 7#7: *1 connect() failed (111: Connection refused) while connecting to upstream, request: "GET /u/§ HTTP/1.1""#,
        WORD,
    ),
    (Site::Log, "ERROR charge failed for card §: gateway rejected", "4[0-9]{3}( [0-9]{4}){3}|5[0-9]{15}"),
    (Site::Log, "ERROR cannot send a text to +§", "49 1[0-9]{2} [0-9]{7}"),
    (Site::Log, "FATAL cannot redeem §", "([a-f][0-9]){16}"),
    (Site::Log, r#"level=error msg="no basket for user=§ found""#, WORD),
    (Site::Log, "panic: cannot bind with §", PASSWORD),
    (Site::Outage, "GET /users/§ 500 2ms", WORD),
    (Site::Outage, r#"{"path":"/users/§","status":503,"client_ip":"10.0.0.2"}"#, WORD),
    (Site::Outage, r#"{"level":"error","msg":"no stock left","path":"/§","status":503}"#, "[A-Z][a-z]{7}"),
    (Site::LastWords, "panic: cannot bind with §", PASSWORD),
    (Site::Event("Unhealthy"), "Liveness probe failed: cannot bind with §", PASSWORD),
    (Site::Event("FailedPostStartHook"), HOOK_ERROR, PASSWORD),
    (Site::Event("FailedPreStopHook"), HOOK_ERROR, PASSWORD),
    (Site::Argument, "--bindpw=§", PASSWORD),
    (Site::ChangedArgument, "--bindpw=§", PASSWORD),
    (Site::ChangedArgument, "--community=§", WORD),
    (Site::ChangedArgument, "login § && serve", PASSWORD),
    (Site::AdmittedArgument, "--community=§", WORD),
    (Site::AdmittedArgument, "login § && serve", PASSWORD),
    (Site::ChangedVariable, "§", WORD),
    (Site::Recurring, "/start.sh: line 4: §: command not found", WORD),
    (Site::Typed, "$ curl -i -b cart=§ https://quay.example/pay/§?for=§\nHTTP/2 502", WORD),
    (Site::Typed, "$ curl -i https://quay.example/pay \\\n    -d §\nHTTP/2 502", WORD),
    (
        Site::Typed,
        "$ kubectl exec -n quay db-0 -- psql -c \"select * from cards where holder='§'\"\nerror: unable to upgrade connection",
        WORD,
    ),
    (Site::Typed, "$ ssh §@quay-1 ./enrol §\nconnection refused", WORD),
    (Site::Typed, "$ curl --data=§ https://quay.example/pay\n$ kubectl get ns quay\nNAME   STATUS   AGE\nquay   Active   9d", WORD),
];

/// A Deployment whose new pod crashes.
fn cluster(site: Site, around: &str, value: &str) -> String {
    let planted = around.replace('§', value);
    let spec = |is_new: bool| {
        let argument = match site {
            Site::ChangedArgument | Site::AdmittedArgument if !is_new => around.replace('§', "earlier"),
            Site::Argument | Site::ChangedArgument | Site::AdmittedArgument => planted.clone(),
            _ => "serve".to_owned(),
        };
        let password = if matches!(site, Site::Recurring) { value } else { "" };
        let tenant = if is_new && matches!(site, Site::ChangedVariable) { value } else { "earlier" };
        let env = json!([{"name": "DB_PASSWORD", "value": password}, {"name": "TENANT", "value": tenant}]);
        json!({"containers": [{"name": "till", "image": "till:1", "args": [argument], "env": env}]})
    };
    let object = |kind: &str, name: &str, revision: u8, (owner_kind, owner): (&str, &str)| {
        let metadata = json!({
            "name": name, "namespace": "quay", "uid": name, "creationTimestamp": format!("2026-05-04T0{revision}:00:00Z"),
            "annotations": {"deployment.kubernetes.io/revision": revision.to_string()},
            "ownerReferences": [{"kind": owner_kind, "name": owner, "controller": true}],
        });
        json!({"apiVersion": "apps/v1", "kind": kind, "metadata": metadata, "spec": {"template": {"spec": spec(revision == 9 && !matches!(site, Site::AdmittedArgument))}}})
    };
    let mut pod = object("Pod", "till-6d8f7b9c54-x2k9p", 9, ("ReplicaSet", "till-6d8f7b9c54"));
    let message = if matches!(site, Site::LastWords) { planted.as_str() } else { "stopped" };
    let exit = json!({"reason": "Error", "exitCode": 1, "finishedAt": "2026-05-04T09:05:30Z", "message": message});
    let state = json!({"name": "till", "ready": false, "restartCount": 6, "state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": exit}});
    (pod["apiVersion"], pod["spec"], pod["status"]) = (json!("v1"), spec(true), json!({"phase": "Running", "containerStatuses": [state]}));
    let set = |name, revision| object("ReplicaSet", name, revision, ("Deployment", "till"));
    let mut items = vec![set("till-5c7d6b8f49", 1), set("till-6d8f7b9c54", 9), pod];
    if let Site::Event(reason) = site {
        items.push(json!({
            "apiVersion": "v1", "kind": "Event", "metadata": {"name": "till.1", "namespace": "quay"},
            "involvedObject": {"kind": "Pod", "name": "till-6d8f7b9c54-x2k9p", "namespace": "quay"},
            "type": "Warning", "reason": reason, "message": planted, "count": 6, "lastTimestamp": "2026-05-04T09:05:30Z",
        }));
    }
    let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
    let line = if matches!(site, Site::Log | Site::Outage | Site::Recurring) { planted.as_str() } else { "starting" };
    let log: String = (10..30).map(|second| format!("2026-05-04T09:05:{second}Z {line}\n")).collect();
    if matches!(site, Site::Outage) {
        return format!(
            "$ kubectl get pods -n quay\nNAME                    READY   STATUS    RESTARTS   AGE\ntill-6d8f7b9c54-x2k9p   1/1     Running   0          9d\n$ kubectl logs -n quay till-6d8f7b9c54-x2k9p --timestamps\n{log}"
        );
    }
    let objects = serde_yaml_ng::to_string(&list).unwrap();
    let typed = if matches!(site, Site::Typed) { planted.as_str() } else { "" };
    format!("$ kubectl get rs,pods -n quay -o yaml\n{objects}$ kubectl logs -n quay till-6d8f7b9c54-x2k9p --timestamps\n{log}{typed}\n")
}

fn tool_calls() -> String {
    let call = |(name, arguments): (&str, Value)| {
        format!("{}\n", json!({"jsonrpc": "2.0", "id": name, "method": "tools/call", "params": {"name": name, "arguments": arguments}}))
    };
    let tools = [
        ("diagnosis", json!({})),
        ("incident", json!({"number": 1})),
        ("object", json!({"name": "till-6d8f7b9c54-x2k9p"})),
        ("search", json!({"query": "09:05"})),
    ];
    tools.map(call).concat()
}

/// Each form with its name.
fn shared_forms(text: &str, folder: &str) -> Vec<(&'static str, String)> {
    let path = scratch(folder).join("paste.txt");
    fs::write(&path, text).unwrap();
    let print = |form: &'static str| {
        let paths = [("IN", path.to_str().unwrap()), ("OK", "tests/corpus/seed/get-nodes-wide.txt")];
        let arguments: Vec<&str> =
            form.split(' ').map(|word| paths.iter().find(|(name, _)| *name == word).map_or(word, |(_, path)| path)).collect();
        (form, out(&fed(&arguments, if form.starts_with("mcp") { tool_calls() } else { String::new() }.as_bytes())))
    };
    let mut page = WorkerState::default();
    page.add("paste", Box::new(text.as_bytes().to_vec()));
    page.analyze(AnalysisOptions::default());
    let of_page = [
        ("the page's Markdown", share::form(&page, &Sharing::default(), TextForm::Markdown, Lang::Zh)),
        ("the page's summary", share::summary(&page, 0, Lang::En, HideOptions::default())),
    ];
    SHARED_FORMS.map(print).into_iter().chain(of_page).collect()
}

#[test]
fn no_shared_form_has_a_planted_value() {
    let mut runner = TestRunner::deterministic();
    let plants = PLANTS.map(|(site, around, pattern)| (site, around, pattern.new_tree(&mut runner).unwrap().current()));
    let leaks = parallel::map(plants.into_iter().enumerate(), |(number, (site, around, value))| {
        let text = cluster(site, around, &value);
        let everything = out(&fed(&["link", "--full", "--review", "-"], text.as_bytes()));
        assert_eq!(
            everything.contains(&value),
            !matches!(site, Site::Recurring | Site::ChangedVariable),
            "--full keeps whole lines: {around}"
        );
        let forms = shared_forms(&text, &format!("planted-{number}"));
        let wrong = forms.iter().filter(|(_, shared)| shared.is_empty() || shared.contains(&value));
        wrong
            .map(|(form, shared)| {
                format!("{site:?} {around}: {form}: {:.200}\n", shared.lines().find(|line| line.contains(&value)).unwrap_or("no output"))
            })
            .collect::<String>()
    });
    assert!(leaks.concat().is_empty(), "\n{}", leaks.concat());
}

/// Outputs that name a node or a host only in passing.
const HOSTS: [&str; 13] = [
    "$ kubectl get ingress -n quay\nNAME   CLASS   HOSTS                        ADDRESS   PORTS   AGE\ntill   nginx   §.example.com               80      2h\n",
    "$ kubectl get svc -n quay\nNAME   TYPE           CLUSTER-IP   EXTERNAL-IP                  PORT(S)        AGE\ntill   LoadBalancer   10.96.0.7    §.elb.test.com    80:30080/TCP   2h\n",
    "$ kubectl --context arn:aws:eks:eu-west-1:123456789012:cluster/§ get pods\nNAME     READY   STATUS             RESTARTS   AGE\ntill-0   0/1     CrashLoopBackOff   9          2h\n",
    "$ kubectl get deploy -o wide\nNAME   READY   UP-TO-DATE   AVAILABLE   AGE   CONTAINERS   IMAGES                          SELECTOR\ntill   0/1     1            0           2h    till         §.example.com/till:1   app=till\n",
    "LAST SEEN   TYPE      REASON   OBJECT       MESSAGE\n1m          Warning   Failed   pod/till-0   Failed to pull image \"§.example.com/till:1\": not found\n",
    "$ kubectl logs till-0\nERROR dial tcp §.example.com:5432: connect: connection refused\n",
    "NAME     READY   STATUS             RESTARTS   AGE   IP          NODE\ntill-0   0/1     CrashLoopBackOff   9          2h    10.244.1.7  §\n",
    "NAMESPACE     NAME                            READY   STATUS             RESTARTS   AGE\nkube-system   etcd-§             0/1     CrashLoopBackOff   9          2h\nkube-system   kube-apiserver-§   1/1     Running            0          2h\n",
    "apiVersion: v1\nkind: Pod\nmetadata:\n  name: till-0\nspec:\n  nodeName: §\nstatus:\n  phase: Failed\n  reason: Evicted\n",
    "LAST SEEN   TYPE      REASON         OBJECT              MESSAGE\n1m          Warning   SystemOOM      node/§   System OOM encountered\n",
    "LAST SEEN   TYPE      REASON      OBJECT       MESSAGE\n2m          Normal    Scheduled   pod/till-0   Successfully assigned quay/till-0 to §\n1m          Warning   BackOff     pod/till-0   Back-off restarting failed container\n",
    "May 04 09:05:00 § kubelet[712]: E0504 09:05:00.000000 712 run.go:74] \"command failed\" err=\"running with swap on is not supported\"\n",
    "$ curl -i https://§.example.com/pay\nHTTP/2 502\n",
];

#[test]
fn no_hidden_name_is_in_a_shared_form() {
    let mut runner = TestRunner::deterministic();
    for around in HOSTS {
        let name = "zq[a-z]{5}-[a-z]{3}[1-9]".new_tree(&mut runner).unwrap().current();
        let text = around.replace('§', &name);
        let mut page = WorkerState::default();
        page.add("paste", Box::new(text.as_bytes().to_vec()));
        page.analyze(AnalysisOptions::default());
        let hide = HideOptions { hosts: true, registries: true, ..HideOptions::default() };
        let mut forms = vec![share::summary(&page, 0, Lang::En, hide)];
        for more in [&[][..], &["--full"], &["--save", "unwritten.porthole"], &["--note", &name]] {
            let review = |hide: &[&str]| out(&fed(&[&["link", "--review", "-"], hide, more].concat(), text.as_bytes()));
            assert!(more != ["--full"] || review(&[]).contains(&name), "{text}");
            forms.push(review(&["--hide", "hosts,registries"]));
        }
        forms.push(out(&fed(&["drill", "--review", "-"], text.as_bytes())));
        assert_eq!(forms.iter().find(|form| form.contains(&name)), None);
    }
}

#[test]
fn every_command_is_searched_or_known_to_share_nothing() {
    for source in sources("crates/cli/src/commands") {
        let name = source.path.rsplit('/').next().unwrap().trim_end_matches(".rs");
        assert!(OTHER_COMMANDS.contains(&name) || SHARED_FORMS.iter().any(|form| form.starts_with(name)), "add {name} to SHARED_FORMS");
    }
}
