//! The fallback for a list that takes too long. kubectl prints a table page by page, and needs far less time for it.

use crate::collect::query::{Detail, Query, Subject};

/// The same list as a table; `None` for any other query.
pub fn table_of(query: &Query) -> Option<Query> {
    let Query::List(resource, namespaces) = query else { return None };
    Some(Query::Detail(Detail { namespace: None, subject: Subject::Table(resource.clone(), namespaces.clone()) }))
}
