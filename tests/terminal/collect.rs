//! `porthole collect` with a stand-in for kubectl. `make lab` runs it against real clusters.

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

use porthole_read::ingest::link_format::Payload;
use porthole_session::collect::script::Shell;

use crate::support::program::{err, out, porthole, scratch};

/// Logs its arguments, one call per line. `CASES` comes first, so that a test can replace any answer.
const KUBECTL: &str = r#"#!/bin/sh
echo "$*" >> calls
forbidden() {
  printf 'apiVersion: v1\nitems: []\nkind: List\n'
  echo "Error from server (Forbidden): $1 is forbidden: User \"anna\" cannot list resource \"$1\" in API group \"\" at the cluster scope" >&2
  exit 1
}
pods() { printf 'NAMESPACE   NAME    READY   STATUS             RESTARTS   AGE\nshop        web-1   %s     %-16s   %-8s   5m\n' "$@"; }
case " $* " in
  CASES
  *' config view '*) printf ' prod' ;;
  *' version '*) echo 'Client Version: v1.36.0' ;;
  *' api-resources '*) printf 'pods\nnodes\nservices\nsecrets\nconfigmaps\ncertificates.cert-manager.io\n' ;;
  *' get pods '*) pods 0/1 CrashLoopBackOff 7 ;;
  *' get --raw'*) echo ok ;;
  *' get '*) printf 'apiVersion: v1\nitems: []\nkind: List\n' ;;
  *' logs '*) printf 'INFO connecting to acme-db with password=hunter2hunter2\nERROR relation "orders" does not exist (SQLSTATE 42P01)' ;;
esac
"#;
const HEALTHY: &str = "*' get pods '*) pods 1/1 Running 0 ;;";

struct Cluster {
    folder: PathBuf,
}

impl Cluster {
    fn new(name: &str, cases: &str) -> Self {
        let cluster = Self { folder: scratch(name) };
        cluster.script("kubectl", &KUBECTL.replace("CASES", cases));
        cluster
    }

    /// Another process writes the file. While this one had it open, a parallel test's child could inherit it and make it unexecutable.
    fn script(&self, name: &str, text: &str) {
        fs::write(self.folder.join("source"), text).unwrap();
        assert!(Command::new("install").args(["-m", "755", "source", name]).current_dir(&self.folder).status().unwrap().success());
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = porthole();
        command.arg("collect").args(arguments).current_dir(&self.folder).env("PATH", format!("{}:/usr/bin:/bin", self.folder.display()));
        command
    }

    fn collect(&self, arguments: &[&str]) -> Output {
        self.command(arguments).output().unwrap()
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.folder.join(name)).unwrap_or_default()
    }
}

#[test]
fn the_second_round_finds_the_cause_in_the_log() {
    let cluster = Cluster::new("collect-rounds", "");
    let output = cluster.collect(&["--kubeconfig=-x", "--context", "a b; $(touch run)", "--fail-on", "critical"]);
    assert_eq!(output.status.code(), Some(3), "{}", err(&output));
    assert!(out(&output).contains("db-table-missing") && !out(&output).contains("logs -n shop web-1"), "{}", out(&output));
    let calls = cluster.read("calls");
    for call in calls.lines() {
        let own = call.strip_prefix("--kubeconfig=-x --context=a b; $(touch run) ").expect(call);
        let verbs = ["config view", "version", "api-resources", "cluster-info", "get", "logs", "describe"];
        assert!(verbs.iter().any(|verb| own.starts_with(verb)) && !own.contains("secret"), "{call}");
    }
    assert!(calls.contains("get certificates.cert-manager.io -A") && calls.contains("describe pods -n shop web-1"), "{calls}");
    assert_eq!(err(&output).lines().filter(|it| it.starts_with('[')).count(), calls.lines().count(), "each command is shown");
    assert!(!cluster.folder.join("run").exists());
}

#[test]
fn the_namespace_comes_from_the_options_then_the_context() {
    for (context, arguments, expected) in [
        ("", "", "-A"),
        ("default", "", "-A"),
        ("shop", "", "-n shop"),
        ("shop", "-A", "-A"),
        ("shop", "-n billing", "-n billing"),
        ("--server=x", "", "-A"),
    ] {
        let cluster = Cluster::new("collect-namespace", &format!("*' config view '*) echo '{context} prod' ;;"));
        cluster.collect(&arguments.split_whitespace().collect::<Vec<_>>());
        let calls = cluster.read("calls");
        assert!(calls.contains(&format!("get services {expected} -o json ")) && calls.contains("get nodes -o json "), "{calls}");
        assert_eq!(calls.contains("logs -n shop"), expected != "-n billing", "{calls}");
    }
}

#[test]
fn each_failure_has_a_message_and_a_report_of_the_rest() {
    let refused = "*' version '*) echo 'The connection to the server 127.0.0.1:6443 was refused' >&2; exit 1 ;;";
    for (cases, code, message, report) in [
        ("", 0, "collecting all namespaces", "No fault found"),
        ("*' get services '*) forbidden services ;;", 0, "forbidden, so not shown: services", "anna is forbidden to list services"),
        ("*' get pods -A '*) forbidden pods ;;", 0, "trying the context's namespace", "No fault found"),
        ("*' get pods '*) forbidden pods ;;", 1, "choose a namespace that you may read", "anna is forbidden to list pods"),
        (refused, 3, "so no objects were collected", "apiserver-down"),
        ("*' version '*) exec sleep 600 ;;", 1, "the API server is not responding", "a fault cannot be ruled out"),
        ("*' get nodes -o json '*) exec sleep 600 ;;", 1, "get nodes -o json … timed out", "lacks 1 output (timed out after 5 s)"),
        ("*' get nodes '*) echo 'apiVersion: v1'; kill -9 $$ ;;", 1, "get nodes -o json … failed", "a fault cannot be ruled out"),
        ("*' get nodes '*|*' get services '*) exec sleep 600 ;;", 1, "diagnosing what was collected", "1 pod"),
    ] {
        let output = Cluster::new("collect-failure", &format!("{cases}\n{HEALTHY}")).collect(&["--timeout", "5", "--fail-on", "warning"]);
        assert_eq!(output.status.code(), Some(code), "{cases}\n{}{}", err(&output), out(&output));
        assert!(err(&output).contains(message) && out(&output).contains(report), "{cases}\n{}{}", err(&output), out(&output));
    }
}

#[test]
fn a_log_that_times_out_makes_the_collection_incomplete() {
    let output = Cluster::new("collect-slow-log", "*' logs '*) exec sleep 600 ;;").collect(&["--timeout", "5"]);
    assert!(output.status.code() == Some(1) && out(&output).contains("crashloop"), "{}{}", err(&output), out(&output));
}

#[test]
fn a_list_that_times_out_is_fetched_as_a_table() {
    let cluster = Cluster::new("collect-table", "*' get pods -A -o json '*) exec sleep 600 ;;");
    let output = cluster.collect(&["--timeout", "5"]);
    assert!(cluster.read("calls").contains("get pods -A -o wide ") && out(&output).contains("db-table-missing"), "{}", err(&output));
}

#[test]
fn a_failed_request_for_a_log_is_no_finding() {
    for (answer, is_gap) in [
        ("echo 'unable to retrieve container logs for containerd://10e566cf'", false),
        (r#"echo 'Error from server (NotFound): pods "web-1" not found' >&2; exit 1"#, false),
        ("echo 'Error from server: dial tcp 10.0.0.7:10250: connect: connection refused' >&2; exit 1", true),
    ] {
        let cluster = Cluster::new("collect-own-errors", &format!("*' logs '*) {answer} ;;"));
        let report: serde_json::Value = serde_json::from_slice(&cluster.collect(&["-o", "json", "--save", "a.txt"]).stdout).unwrap();
        let roots = report["incidents"].as_array().unwrap().iter().map(|it| &it["headline"]).collect::<Vec<_>>();
        assert!(roots.len() == 1 && roots[0].as_str().unwrap().contains("crash-looping"), "{roots:?}");
        assert_eq!(cluster.read("a.txt").contains("porthole: not collected: "), is_gap, "{answer}");
    }
}

#[test]
fn the_client_and_its_options_are_chosen_and_credentials_stay_out_of_the_text() {
    let cluster = Cluster::new("collect-client", "");
    cluster.script("k3s", "#!/bin/sh\nexec kubectl \"k3s-$@\"\n");
    let options = ["--kubectl", "k3s kubectl", "--as", "anna", "--token", "plain words", "--insecure-skip-tls-verify", "--save", "a.txt"];
    let output = cluster.collect(&options);
    let calls = cluster.read("calls");
    assert!(calls.lines().count() > 5, "{}", err(&output));
    assert!(calls.lines().all(|it| it.starts_with("k3s-kubectl --as=anna --token=plain words --insecure-skip-tls-verify ")), "{calls}");
    let shown = cluster.read("a.txt") + &err(&output);
    assert!(shown.contains("$ kubectl --as=anna --context=prod get pods") && !shown.contains("--token"), "{shown}");
}

#[test]
fn a_missing_kubectl_is_named() {
    let output = porthole().arg("collect").env("PATH", scratch("collect-no-kubectl")).output().unwrap();
    assert_eq!(output.status.code(), Some(1));
    assert!(err(&output).contains("kubectl was not found on PATH"), "{}", err(&output));
}

#[test]
fn an_interrupt_gives_the_diagnosis_so_far() {
    let cluster = Cluster::new("collect-interrupt", "*' get nodes '*) exec sleep 600 ;;");
    let mut child = cluster.command(&["--timeout", "600"]).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut progress = BufReader::new(child.stderr.take().unwrap()).lines().map(Result::unwrap);
    assert!(progress.any(|line| line.contains("get services")));
    assert!(Command::new("sh").args(["-c", &format!("kill -INT {}", child.id())]).status().unwrap().success());
    assert!(progress.any(|line| line.contains("interrupted; diagnosing what was collected")));
    let output = child.wait_with_output().unwrap();
    assert_eq!(output.status.code(), Some(130));
    assert!(out(&output).contains("(interrupted)") && out(&output).contains("crashloop"), "{}", out(&output));
}

#[test]
fn saved_files_are_masked_and_private() {
    let cluster = Cluster::new("collect-save", "");
    fs::write(cluster.folder.join("page.html"), r#"<meta name="porthole-shared" content="">"#).unwrap();
    let arguments = ["--save", "a.txt", "--save", "a.porthole", "--save", "a.html", "--mask", "acme", "--mask", "web-1"];
    let output = cluster.command(&arguments).env("PORTHOLE_PAGE", "page.html").output().unwrap();
    assert_eq!(output.status.code(), Some(0), "{}", err(&output));
    let payload = Payload::of_file(&fs::read(cluster.folder.join("a.porthole")).unwrap()).unwrap();
    assert_eq!(cluster.read("a.html"), format!(r#"<meta name="porthole-shared" content="{}">"#, payload.link()));
    for text in [&cluster.read("a.txt"), &payload.texts[0].text, &(out(&output) + &err(&output))] {
        assert!(text.contains("masked2") && ["hunter2", "acme", "web-1"].iter().all(|it| !text.contains(it)), "{text}");
    }
    for name in ["a.txt", "a.porthole", "a.html"] {
        assert_eq!(fs::metadata(cluster.folder.join(name)).unwrap().permissions().mode() & 0o077, 0, "{name}");
    }
    let again = porthole().arg(cluster.folder.join("a.txt")).output().unwrap();
    assert_eq!(out(&again), out(&output), "the saved text gives the same report, with the same line numbers");
}

#[test]
fn open_starts_the_browser_or_says_how_to_open_the_file() {
    let cluster = Cluster::new("collect-open", "");
    fs::write(cluster.folder.join("page.html"), r#"<meta name="porthole-shared" content="">"#).unwrap();
    cluster.script("browser", "#!/bin/sh\ntest -s \"$1\"\n");
    let temporary = cluster.folder.join("temporary");
    fs::create_dir(&temporary).unwrap();
    let open = |more: &[&str], page, browser| {
        let mut command = cluster.command(&[&["--open"], more].concat());
        command.env("PORTHOLE_PAGE", page).env("BROWSER", browser).env("TMPDIR", &temporary).output().unwrap()
    };
    for (page, browser, message) in [
        ("page.html", "browser", "/not-for-sharing.html in the browser"),
        ("page.html", "absent", "/not-for-sharing.html in one yourself"),
        ("absent.html", "browser", "/not-for-sharing.porthole on it"),
    ] {
        let output = open(&[], page, browser);
        assert!(output.status.success() && err(&output).contains(message), "{}", err(&output));
    }
    let folders = fs::read_dir(&temporary).unwrap().map(|entry| entry.unwrap().metadata().unwrap());
    assert_eq!(folders.map(|folder| folder.permissions().mode() & 0o777).collect::<Vec<_>>(), [0o700; 3]);
    assert!(err(&open(&["--save", "opened.html"], "page.html", "browser")).contains("opened opened.html in the browser"));
}

#[test]
fn a_file_that_cannot_be_saved_is_refused_before_kubectl_runs() {
    let cluster = Cluster::new("collect-refused", "");
    fs::write(cluster.folder.join("page.html"), r#"<meta name="porthole-shared" content="">"#).unwrap();
    for (page, file, message) in [
        ("page.html", "no/a.txt", "existing folder"),
        ("absent.html", "a.html", "cannot find the page"),
        ("page.html", "page.html", "own page"),
    ] {
        let output = cluster.command(&["--save", file]).env("PORTHOLE_PAGE", page).output().unwrap();
        assert!(output.status.code() == Some(1) && err(&output).contains(message), "{}", err(&output));
    }
    assert_eq!(cluster.read("calls"), "");
}

#[test]
fn the_plugin_collects_by_default() {
    let cluster = Cluster::new("collect-plugin", "");
    let link = cluster.folder.join("kubectl-porthole");
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_porthole"), &link).unwrap();
    for program in [link, PathBuf::from(env!("CARGO_BIN_EXE_kubectl-porthole"))] {
        let output =
            Command::new(program).args(["--lang", "en"]).current_dir(&cluster.folder).env("PATH", &cluster.folder).output().unwrap();
        assert!(out(&output).contains("db-table-missing"), "{}", err(&output));
    }
}

#[test]
fn every_command_names_the_current_context_and_overrides_the_kuberc() {
    let served = r"*' api-resources '*) printf 'pods\nclusternetworkpolicies.policy.networking.k8s.io\n' ;;";
    let cluster = Cluster::new("collect-context", served);
    cluster.collect(&["-n", "shop", "--save", "saved.txt"]);
    let calls = cluster.read("calls");
    assert!(calls.lines().skip(1).all(|call| call.starts_with("--context=prod ")), "{calls}");
    for words in ["pods -n shop -o json --show-labels=false --all-namespaces=false", "verbose --output=\n", "get clusternetworkpolicies."] {
        assert!(calls.contains(words), "{words}: {calls}");
    }
    assert!(cluster.read("saved.txt").contains("$ kubectl --context=prod get pods"));
}

#[test]
fn a_failing_route_is_read_again_from_each_replica() {
    let replicas = r#"
      *' get pods '*) for n in 0 1 2; do printf -- '---\napiVersion: v1\nkind: Pod\n'
        echo "metadata: {name: web-$n, namespace: shop, uid: u$n, ownerReferences: [{kind: StatefulSet, name: web, controller: true}]}"
        echo 'spec: {containers: [{name: web, image: web}]}'
        echo 'status: {phase: Running, containerStatuses: [{name: web, ready: true, state: {running: {}}}]}'; done ;;
      *' logs -n shop web-0 '*) for i in 1 2 3 4 5 6; do echo "GET /pay 500 ${i}ms"; done ;;
      *' logs '*) for i in 1 2 3 4 5 6; do echo "GET /pay 200 ${i}ms"; done ;;"#;
    let cluster = Cluster::new("collect-replicas", replicas);
    let report = out(&cluster.collect(&["-n", "shop"]));
    assert!(report.contains("6 of 6 requests to /pay on web failed with HTTP 500, in 1 of 3 pods"), "{report}");
    assert_eq!(cluster.read("calls").matches("--tail=2000").count(), 3);
}

#[test]
fn one_namespace_gets_only_its_own_lines_of_the_ingress_controller() {
    let controller = r#"
      *' api-resources '*) printf 'pods\ningresses.networking.k8s.io\n' ;;
      *' get ingresses '*) printf 'apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: web, namespace: shop}\n'
        echo 'spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}' ;;
      *' get pods -n '*) pods 1/1 Running 0 | cut -c13- ;;
      *' get pods -A '*) echo 'NAMESPACE       NAME                                        READY   STATUS    RESTARTS   AGE'
        echo 'ingress-nginx   ingress-nginx-controller-5d8f7c6b94-x2x4z   1/1     Running   0          9d' ;;
      *' logs -n ingress-nginx '*) for i in 1 2 3 4 5; do for n in shop bank; do
        echo "2026-03-04T09:10:0$i.000000000Z \"GET /a HTTP/1.1\" 502 1 [$(printf '\033[0m')$n-web-80]"; done; done ;;"#;
    for (refusal, code, expected) in [
        ("", 3, "5 of 5 requests to /a on Service web failed"),
        ("*' get pods -A '*) forbidden pods ;;", 0, "No fault found"),
        ("*' logs -n ingress-nginx '*) forbidden pods/log ;;", 0, "No fault found"),
    ] {
        let cluster = Cluster::new("collect-controller", &format!("{refusal}{controller}"));
        let output = cluster.collect(&["-n", "shop", "--fail-on", "critical", "--save", "a.txt"]);
        assert!(output.status.code() == Some(code) && out(&output).contains(expected), "{}{}", err(&output), out(&output));
        assert!(!cluster.read("a.txt").contains("bank"));
    }
}

#[test]
fn a_chain_is_followed_without_keeping_specs() {
    let resources = r#"
      *' api-resources '*) printf 'pods\nsecrets\nexternalsecrets.external-secrets.io\nsecretstores.external-secrets.io\n' ;;
      *' get externalsecrets.'*) echo '{"apiVersion": "external-secrets.io/v1", "kind": "ExternalSecret", "metadata": {"name": "keys", "namespace": "shop"},
        "spec": {"secretStoreRef": {"name": "cellar"}, "otherRef": {"kind": "Secret", "name": "root"}}, "status": {"phase": "Failed"}}' ;;
      *' get secretstores.external-secrets.io cellar '*) echo '{"apiVersion": "external-secrets.io/v1", "kind": "SecretStore",
        "metadata": {"name": "cellar", "namespace": "shop", "annotations": {"note": "swordfish"}}, "spec": {"door": "swordfish"},
        "status": {"phase": "Failed", "lastAppliedSpec": {"door": "swordfish"}}}' ;;"#;
    for (refusal, cause) in [("", "cellar"), ("*' get secretstores.'*) forbidden secretstores ;;", "keys")] {
        let cluster = Cluster::new("collect-chain", &format!("{refusal}{resources}\n{HEALTHY}"));
        let output = cluster.collect(&["-n", "shop", "-o", "json", "--save", "a.txt"]);
        let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        assert!(output.status.success() && report["incidents"].as_array().unwrap().len() == 1, "{report}");
        assert!(report["headline"].as_str().unwrap().starts_with(cause), "{report}");
        assert!(!cluster.read("a.txt").contains("swordfish") && !cluster.read("calls").contains("get secrets "));
    }
}

#[test]
fn managed_fields_are_collected_only_for_settings_services_routes_and_policies() {
    let cases = r#"
      *' api-resources '*) printf '%s\n' pods services configmaps deployments.apps ingresses.networking.k8s.io networkpolicies.networking.k8s.io \
        networkpolicies.crd.projectcalico.org httproutes.gateway.networking.k8s.io gateways.gateway.networking.k8s.io ;;
      *' get configmaps '*|*' get cm '*) echo '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "fares", "namespace": "shop",
        "managedFields": [{"manager": "kubectl-edit", "operation": "Update", "time": "2026-03-04T09:00:00Z"}]}}' ;;"#;
    for (is_plugin, expected) in
        [(true, "configmaps httproutes ingresses networkpolicies services"), (false, "cm httproutes ing netpol svc")]
    {
        let cluster = Cluster::new("collect-managed-fields", cases);
        cluster.script("line", &format!("#!/bin/bash\n{}\n", Shell::Bash.script()));
        let mut line = Command::new("./line");
        line.current_dir(&cluster.folder).env("PATH", format!("{}:/usr/bin:/bin", cluster.folder.display()));
        let output = if is_plugin { cluster.collect(&["--save", "porthole.txt"]) } else { line.output().unwrap() };
        let calls = cluster.read("calls");
        let with_option = calls.lines().filter(|call| call.contains(" --show-managed-fields "));
        let mut kinds: Vec<&str> = with_option.filter_map(|call| call.split_once("get ")?.1.split([' ', '.']).next()).collect();
        kinds.sort_unstable();
        assert_eq!(kinds.join(" "), expected, "{}", err(&output));
        assert!(cluster.read("porthole.txt").contains("kubectl-edit"));
    }
}

#[test]
fn other_custom_kinds_are_listed_without_their_specs_or_else_named() {
    let cranes = |status: &str| {
        format!(
            r#"echo '{{"apiVersion": "v1", "kind": "List", "items": [{{"apiVersion": "example.com/v1", "kind": "Crane", "metadata": {{"name": "east",
            "namespace": "shop", "generation": 5, "labels": {{"door": "swordfish"}}}}, "spec": {{"door": "swordfish"}}, "status": {{"door": "swordfish", {status}}}}}]}}'"#
        )
    };
    let stale = r#""parents": [{"conditions": [{"type": "Accepted", "status": "True", "observedGeneration": 1}]}]"#;
    for (answer, code, expected) in [
        (cranes(r#""phase": "Ready""#), 0, "not read: accesstokens.example.com"),
        (cranes(r#""phase": "Ready", "hull": {"health": "HEALTH_ERR"}"#), 3, "HEALTH_ERR"),
        (cranes(r#""instances": [{"name": "a", "replicas": 2, "updatedReplicas": 2}]"#), 1, "Crane east has no ready replica"),
        (cranes(stale), 1, "The status of Crane east is outdated"),
        ("forbidden cranes".to_owned(), 0, "not read: cranes.example.com"),
        ("exec sleep 600".to_owned(), 0, "not read: cranes.example.com"),
    ] {
        let served = r"*' api-resources '*) printf '%s\n' pods pods.metrics.k8s.io cranes.example.com accesstokens.example.com ;;";
        let cases = format!("{served}\n*' get cranes.example.com -A '*) {answer} ;;\n*' logs '*) echo started ;;\n{HEALTHY}");
        let cluster = Cluster::new("collect-other-kinds", &cases);
        let output = cluster.collect(&["--timeout", "5", "--fail-on", "warning", "--save", "a.txt"]);
        let report = out(&output).split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(output.status.code() == Some(code) && report.contains(expected), "{answer}\n{}{report}", err(&output));
        assert_eq!(report.contains("No fault found"), expected.starts_with("not read"), "{report}");
        let calls = cluster.read("calls");
        assert!(!cluster.read("a.txt").contains("swordfish") && !calls.contains("tokens") && !calls.contains("metrics"), "{calls}");
        assert_eq!(calls.contains("get cranes.example.com east -n shop"), code == 3, "a failing one is fetched with its references");
    }
}
