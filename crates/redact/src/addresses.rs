//! Pseudonyms for IP addresses. Addresses in one network stay in one network, and the host part is kept.
//!
//! In private ranges only the bits that identify the /24 change, and bits in which no addresses differ become zero. Ranges therefore
//! contain the same addresses as before, and addresses that are registered in ascending order keep that order. Loopback, link-local and the
//! default ranges of kubeadm, flannel, k3s and Docker are left unchanged.

// Address types only: `core` has no sockets.
use core::net::{Ipv4Addr, Ipv6Addr};
use std::collections::BTreeMap;

/// The first two bytes of default networks, which identify nobody.
const COMMON: [[u8; 2]; 6] = [[10, 96], [10, 244], [10, 42], [10, 43], [10, 233], [172, 17]];

/// 10.0.2.0, the NAT network of `VirtualBox`. Every VM has the same address in it, and a diagnosis depends on recognising that.
const NAT: u32 = 0x0a00_0200;

/// The mapping from addresses to aliases.
#[derive(Clone, Debug)]
pub(super) struct Addresses {
    /// For each bit position and prefix, the first value seen for that bit. That value is mapped to zero.
    first_bits: BTreeMap<(u32, u32), u32>,
    /// Public and IPv6 networks, numbered in order of appearance.
    networks: BTreeMap<u128, u32>,
}

impl Default for Addresses {
    fn default() -> Self {
        let mut it = Self { first_bits: BTreeMap::new(), networks: BTreeMap::new() };
        for [a, b] in COMMON {
            let number = u32::from_be_bytes([a, b, 0, 0]);
            it.keep(number, 16);
        }
        it.keep(NAT, 24);
        it
    }
}

impl Addresses {
    /// The alias of an address, or of a network with a prefix length of `bits`; `None` if it is unchanged.
    pub(crate) fn alias(&mut self, word: &str, bits: Option<u32>) -> Option<String> {
        if let Ok(address) = word.parse::<Ipv4Addr>() {
            let alias = self.v4(address, bits.unwrap_or(32));
            return (alias != address).then(|| alias.to_string());
        }
        let address = word.parse::<Ipv6Addr>().ok()?;
        let alias = self.v6(address);
        (alias != address).then(|| alias.to_string())
    }

    fn v4(&mut self, address: Ipv4Addr, bits: u32) -> Ipv4Addr {
        let number = u32::from(address);
        let from = match address.octets() {
            [a, b, ..] if COMMON.contains(&[a, b]) || number >> 8 == NAT >> 8 => return address,
            [10, ..] => 8,
            [172, 16..=31, ..] => 12,
            [192, 168, ..] => 16,
            [100, 64..=127, ..] => 10,
            [0 | 127 | 224..=255, ..] | [169, 254, ..] => return address,
            _ if address.is_documentation() || bits < 24 => return address,
            [.., last] => {
                // 198.18.0.0/15 is reserved for benchmarks, so the alias is nobody's real address.
                let [.., high, low] = self.network(u128::from(number >> 8)).to_be_bytes();
                return Ipv4Addr::new(198, 18 + (high & 1), low, last);
            }
        };
        let mut alias = number;
        for bit in from..bits.min(24) {
            let place = 31 - bit;
            let mine = number >> place & 1;
            let first = *self.first_bits.entry((bit, number >> (place + 1))).or_insert(mine);
            alias = alias & !(1 << place) | (mine ^ first) << place;
        }
        Ipv4Addr::from(alias)
    }

    /// Maps a network to itself, and so keeps other networks from being mapped to it.
    fn keep(&mut self, number: u32, bits: u32) {
        for bit in 8..bits {
            self.first_bits.entry((bit, number >> (32 - bit))).or_default();
        }
    }

    fn v6(&mut self, address: Ipv6Addr) -> Ipv6Addr {
        let number = u128::from(address);
        let (network, host) = (number >> 64, number & u128::from(u64::MAX));
        if network == 0 || address.is_unicast_link_local() || address.is_multicast() {
            return address;
        }
        // A small host part was assigned by hand and is kept. A large one may be derived from a MAC address.
        let host = if host < 0x1_0000 { host } else { 0x1_0000 + u128::from(self.network(host | 1 << 127)) };
        let top: u128 = if address.is_unique_local() { 0xfd00 << 48 } else { 0x2001_0db8 << 32 };
        Ipv6Addr::from((top | u128::from(self.network(network))) << 64 | host)
    }

    fn network(&mut self, network: u128) -> u32 {
        let next = u32::try_from(self.networks.len()).unwrap_or(u32::MAX);
        *self.networks.entry(network).or_insert(next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn aliases(words: &[&str]) -> Vec<String> {
        let mut addresses = Addresses::default();
        let bits = |word: &str| word.split_once('/').and_then(|(_, bits)| bits.parse().ok());
        words
            .iter()
            .map(|word| {
                let (address, rest) = word.split_once('/').map_or((*word, String::new()), |(address, bits)| (address, format!("/{bits}")));
                addresses.alias(address, bits(word)).unwrap_or_else(|| address.to_owned()) + &rest
            })
            .collect()
    }

    #[test]
    fn what_shared_a_network_shares_one() {
        let got = aliases(&["10.17.32.5", "10.17.32.9", "10.17.35.1", "10.17.0.0/16", "10.18.1.1"]);
        assert_eq!(got, ["10.16.0.5", "10.16.0.9", "10.16.2.1", "10.16.0.0/16", "10.18.0.1"]);
        assert_eq!(aliases(&["203.0.113.7", "8.8.4.4", "8.8.4.9", "9.9.9.9"]), ["203.0.113.7", "198.18.0.4", "198.18.0.9", "198.18.1.9"]);
        assert_eq!(aliases(&["2a02:1:2:3::1", "2a02:1:2:3::2", "fd12:3:4:5::1", "fe80::1", "::1"]).len(), 5);
    }

    #[test]
    fn what_every_cluster_has_stays() {
        let common = ["127.0.0.1", "0.0.0.0", "10.96.0.1", "10.96.0.10", "10.244.3.7", "10.96.0.0/12", "255.255.255.0", "169.254.169.254"];
        assert_eq!(aliases(&common), common);
    }
}
