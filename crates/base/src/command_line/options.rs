//! The options of kubectl and of a few other programs.
//!
//! A table lists each option as `short:long` or `long`, followed by `=` if it takes a value.

/// The options of each verb. The first row applies to all verbs. Source: `kubectl options` and `kubectl VERB --help` of 1.34.
const KUBECTL: &[(&str, &str)] = &[
    (
        "",
        "h:help n:namespace= context= kubeconfig= cluster= user= as= as-group= as-uid= token= s:server= request-timeout= v:v= \
        cache-dir= certificate-authority= client-certificate= client-key= disable-compression insecure-skip-tls-verify kuberc= \
        log-flush-frequency= match-server-version password= profile= profile-output= tls-server-name= username= vmodule= warnings-as-errors",
    ),
    (
        "get",
        "A:all-namespaces allow-missing-template-keys chunk-size= field-selector= f:filename= ignore-not-found k:kustomize= \
        L:label-columns= no-headers o:output= output-watch-events raw= R:recursive l:selector= server-print show-kind show-labels \
        show-managed-fields sort-by= subresource= template= w:watch watch-only",
    ),
    ("describe", "A:all-namespaces chunk-size= f:filename= k:kustomize= R:recursive l:selector= show-events"),
    (
        "logs",
        "all-containers all-pods c:container= f:follow ignore-errors insecure-skip-tls-verify-backend limit-bytes= max-log-requests= \
        pod-running-timeout= prefix p:previous l:selector= since= since-time= tail= timestamps",
    ),
    (
        "events",
        "A:all-namespaces allow-missing-template-keys chunk-size= for= no-headers o:output= show-managed-fields template= types= w:watch",
    ),
    ("top", "A:all-namespaces containers field-selector= no-headers l:selector= show-capacity show-swap sort-by= sum use-protocol-buffers"),
    (
        "rollout",
        "allow-missing-template-keys dry-run field-manager= f:filename= k:kustomize= o:output= R:recursive revision= l:selector= \
        show-managed-fields template= timeout= to-revision= w:watch",
    ),
    ("version", "client o:output="),
    ("api-resources", "api-group= cached categories= namespaced no-headers o:output= show-managed-fields sort-by= verbs="),
    ("explain", "api-version= o:output= recursive"),
    ("cluster-info", "A:all-namespaces namespaces= o:output= output-directory= pod-running-timeout="),
];

/// The usual options of the verbs that have no row.
const OTHER_VERBS: &str = "A:all-namespaces c:container= field-selector= f:filename= from-literal= image= k:kustomize= L:label-columns= \
    o:output= p:patch= replicas= l:selector= sort-by= since= i:stdin tail= timeout= t:tty type=";
const JOURNALCTL: &str = "b:boot x:catalog k:dmesg f:follow l:full n:lines= o:output= e:pager-end p:priority= r:reverse S:since= u:unit=";
const CRICTL: &str = "a:all name= p:previous q:quiet tail=";
/// Most programs that talk to a cluster spell these as kubectl does.
const OTHER_PROGRAMS: &str = "n:namespace= tail=";

/// The options of `get` that can leave objects out.
const FILTERS: [&str; 6] = ["selector", "field-selector", "filename", "kustomize", "watch-only", "subresource"];

#[derive(Clone, Copy)]
pub(super) struct KnownOption {
    /// The long name, without dashes.
    pub name: &'static str,
    pub takes_value: bool,
}

/// The options that one command accepts.
#[derive(Clone, Copy)]
pub(super) struct OptionTable {
    rows: [&'static str; 2],
    /// Whether the program refuses every other option.
    pub is_complete: bool,
}

impl OptionTable {
    pub(super) fn of_verb(verb: &str) -> Self {
        let row = |wanted: &str| KUBECTL.iter().find(|(verb, _)| *verb == wanted).map(|(_, options)| *options);
        let own = if verb.is_empty() { None } else { row(verb) };
        Self { rows: [own.unwrap_or(OTHER_VERBS), row("").unwrap_or_default()], is_complete: own.is_some() || verb.is_empty() }
    }

    pub(super) fn of_program(program: &str) -> Self {
        let row = match program {
            "journalctl" => JOURNALCTL,
            "crictl" => CRICTL,
            _ => OTHER_PROGRAMS,
        };
        Self { rows: [row, ""], is_complete: false }
    }

    /// Finds an option by its letter or its long name, without dashes.
    pub(super) fn find(&self, spelling: &str) -> Option<KnownOption> {
        for entry in self.rows.iter().flat_map(|row| row.split_ascii_whitespace()) {
            let names = entry.strip_suffix('=').unwrap_or(entry);
            if !names.starts_with(spelling) && !names.ends_with(spelling) {
                continue;
            }
            let (short, name) = names.split_once(':').unwrap_or((names, names));
            if spelling == short || spelling == name {
                return Some(KnownOption { name, takes_value: entry.ends_with('=') });
            }
        }
        None
    }
}

/// Whether the word after this option of kubectl is its value. `verb` is empty if it is not known yet.
pub fn takes_value(option: &str, verb: &str) -> bool {
    option.starts_with('-') && OptionTable::of_verb(verb).find(option.trim_start_matches('-')).is_some_and(|known| known.takes_value)
}

/// Whether an option of `get` may leave objects out of a list. An unknown option may.
pub(super) fn may_filter(name: &str) -> bool {
    FILTERS.contains(&name) || OptionTable::of_verb("get").find(name).is_none()
}
