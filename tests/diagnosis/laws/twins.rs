//! Twins: a copy of an application in another namespace does not change the incidents of the first.

use super::*;

/// Errors of applications, which name what they use as it is called inside their namespace.
const ERRORS: [&str; 7] = [
    "psycopg2.OperationalError: could not translate host name \"database\" to address: Name or service not known",
    "FATAL:  password authentication failed for user \"shop\"",
    "panic: dial tcp db:5432: connect: connection refused",
    "psycopg2.errors.UndefinedTable: relation \"orders\" does not exist",
    "KeyError: 'REDIS_HOST'",
    "nginx: [emerg] host not found in upstream \"backend\" in /etc/nginx/conf.d/default.conf:4",
    "Error: ENOENT: no such file or directory, open '/etc/shop/config.json'",
];

/// An application whose pod and whose Job fail with the error; without one, it is healthy.
fn application(namespace: &str, error: Option<&str>) -> String {
    const POD: &str = "api-5d8f7c6b94-x2x4z";
    let (state, job) = match error {
        Some(_) => ("0/1     CrashLoopBackOff   6 (1m ago)", "Failed     0/1"),
        None => ("1/1     Running            0         ", "Complete   1/1"),
    };
    format!(
        "$ kubectl get pods -n {namespace}\n\
        NAME                   READY   STATUS             RESTARTS     AGE\n\
        {POD}   {state}   20m\n\
        $ kubectl get jobs -n {namespace}\n\
        NAME   STATUS     COMPLETIONS   DURATION   AGE\n\
        api    {job}           5m         5m\n\
        $ kubectl logs -n {namespace} {POD}\n{}\n",
        error.unwrap_or("listening on :8080")
    )
}

/// The incidents that touch a namespace, each with all its findings and their objects.
fn incidents_in(diagnosis: &Diagnosis, namespace: &str) -> Vec<Vec<String>> {
    let findings = |it: &porthole_diagnose::result::incident::Incident| it.findings().map(|at| &diagnosis.findings[at]).collect::<Vec<_>>();
    let all = diagnosis.incidents.iter().map(findings);
    let own = all.filter(|it| it.iter().flat_map(|finding| finding.objects()).any(|id| id.namespace.as_deref() == Some(namespace)));
    own.map(|it| it.iter().map(|it| format!("{} {:?} {} {:?}", it.rule, it.severity, it.subject, it.also)).collect()).collect()
}

#[test]
fn a_twin_in_another_namespace_changes_no_incident() {
    let errors: Vec<(String, String)> = ERRORS.iter().map(|it| ((*it).to_owned(), (*it).to_owned())).collect();
    check(&errors, (select(&ERRORS[..]), select(&["blue", "staging"][..])), |error, (other, namespace)| {
        let own = application("prod", Some(error));
        let alone = incidents_in(&diagnose(&[&own]), "prod");
        assert!(!alone.is_empty(), "{error}");
        [None, Some(error), Some(other)].into_iter().find_map(|of_twin| {
            let beside = incidents_in(&diagnose(&[&own, &application(namespace, of_twin)]), "prod");
            (beside != alone).then(|| format!("beside {of_twin:?}, {alone:#?} became {beside:#?}"))
        })
    });
}
