//! Lines of `kubectl cluster-info` → endpoints.

use porthole_base::span::Seen;
use porthole_read::parse::cell::url;
use porthole_read::parse::record::Address;

use crate::cluster::Endpoint;

/// Parses an address; `None` if it is invalid.
pub(super) fn endpoint_address(address: Address<'_>) -> Option<Seen<Endpoint>> {
    let (_, host, port) = url(address.url)?;
    let value = Endpoint { what: address.what.to_owned(), url: address.url.to_owned(), host: host.to_owned(), port };
    Some(Seen::new(value, address.span))
}
