//! The symptoms that the user reports: a check that they ran, their own failed request, or an alert.

use porthole_catalogue::entry::Harm;
use porthole_model::statement::Carrier;

use crate::prelude::*;
use crate::read::Message;

/// Programs and verbs of kubectl that only look at something.
const CHECKS: [&str; 17] = [
    "ls",
    "stat",
    "cat",
    "curl",
    "wget",
    "ping",
    "nc",
    "telnet",
    "nslookup",
    "dig",
    "get",
    "describe",
    "logs",
    "exec",
    "cp",
    "attach",
    "port-forward",
];

pub(crate) fn is_failed_check(message: &Message<'_>) -> bool {
    let Some(origin) = message.origin.filter(|origin| !origin.collected) else { return false };
    match origin.typed.verb.as_str() {
        // `cat` usually prints what another program wrote.
        "" => {
            CHECKS.contains(&origin.typed.program.as_str())
                && (origin.typed.program != "cat" || message.statement.text.starts_with("cat: "))
        }
        "exec" => true,
        verb => CHECKS.contains(&verb) && message.statement.carrier == Carrier::Answer,
    }
}

/// Whether a candidate only shows that users are affected.
pub(crate) fn is_reported(input: &Input<'_>, candidate: &Candidate) -> bool {
    candidate.has_tag(Tag::Alert) || failed_request(input, candidate).is_some()
}

/// The response to the user's own request, if a fault behind the server's address could explain it. A certificate or a name cannot.
pub(crate) fn failed_request<'m, 'a>(input: &'m Input<'a>, candidate: &Candidate) -> Option<&'m Message<'a>> {
    let chain = candidate.chain().filter(|chain| chain.harm() != Harm::None && !chain.target.is_api_server)?;
    let message = candidate.lead(input).filter(|_| candidate.subject.kind == Kind::Cluster)?;
    let origin = message.origin.filter(|origin| !origin.collected)?;
    let is_download = origin.typed.pipes.iter().flat_map(|pipe| pipe.split(' ')).any(|word| matches!(word, "sh" | "bash" | "tar" | "gpg"));
    let is_own = matches!(origin.typed.program.as_str(), "curl" | "wget" | "http")
        || (origin.typed.verb != "logs" && ["curl: (", "HTTP/"].iter().any(|start| message.statement.text.starts_with(start)));
    let is_of_backend = chain.has_tag(Tag::CalleeFailed)
        || candidate.site().contains(&Site::Entry)
        || message.statement.text.starts_with("404 ")
        || ((chain.has_tag(Tag::Unreachable) || chain.harm() == Harm::Info) && !candidate.site().contains(&Site::Dns));
    (is_own && !is_download && is_of_backend).then_some(message)
}

/// The status of a response, if it is 5xx.
pub(crate) fn server_error<'a>(response: &Message<'a>) -> Option<&'a str> {
    let text = response.statement.text;
    let reasons = [("500", "Internal Server Error"), ("502", "Bad Gateway"), ("503", "Service Unavailable"), ("504", "Gateway Timeout")];
    let by_reason = reasons.into_iter().find(|(_, reason)| text.contains(reason)).map(|(status, _)| status);
    // A connection that fails has a port and a duration, but no status.
    let has_response = response.chain.as_ref().is_some_and(|chain| chain.harm() != Harm::Info && !chain.has_tag(Tag::Unreachable));
    by_reason.or_else(|| text.split([' ', ':', '>']).find(|word| has_response && matches!(word.parse(), Ok(500..=599_u16))))
}

/// The namespace of an alert, or the one that serves the address of a request.
pub(crate) fn namespace_of<'a>(input: &'a Input<'_>, symptom: &'a Candidate) -> Option<&'a str> {
    let Some(response) = failed_request(input, symptom) else { return symptom.subject.home() };
    let operands = &response.origin?.typed.operands;
    let address = operands.iter().find_map(|word| Some(word.split_once("://")?.1)).or(operands.last().map(String::as_str))?;
    let header = operands.iter().find_map(|word| word.strip_prefix("Host:"));
    let host = header.unwrap_or(address).trim().split([':', '/']).next()?;
    let mut entries = input.others_of(&Kind::Ingress).chain(input.others_of(&Kind::Service));
    let entry = entries.find(|entry| entry.fields.values().any(|field| field.value.split(',').any(|value| value == host)));
    entry
        .and_then(|entry| entry.id.home())
        .or_else(|| input.namespaces().into_iter().find(|name| host.split('.').any(|label| label == *name)))
}
