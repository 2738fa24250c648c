//! Tests of the message bodies that we generate, against those of `kafka-protocol` and against the schema tables.

use std::fmt::Debug;

use bellwether_wire::messages::{self as ours, ShareFetchResponse};
use bellwether_wire::sample::{self, SampleRng};
use bellwether_wire::{ApiKey, encode_share_fetch, tree};
use bytes::Bytes;
use kafka_protocol::messages::{self as theirs, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable, Message};

/// A random body of a request, or of a response.
fn body(api: ApiKey, version: i16, is_request: bool, seed: u64) -> Bytes {
    let (rng, make) = (&mut SampleRng::new(seed), if is_request { sample::request } else { sample::response });
    let mut frame = Bytes::from(make(api, version, rng).unwrap());
    if is_request {
        RequestHeader::decode(&mut frame, api.request_header_version(version)).unwrap();
    } else {
        ResponseHeader::decode(&mut frame, api.response_header_version(version)).unwrap();
    }
    frame
}

fn compare<Ours: Decodable + Encodable + PartialEq + Debug, Theirs: Decodable + Message + Debug>(
    api: ApiKey,
    is_request: bool,
) {
    for (version, seed) in tree::versions(api).unwrap().flat_map(|version| (0..8).map(move |seed| (version, seed))) {
        let bytes = body(api, version, is_request, seed);
        let (decoded, mut again) = (Ours::decode(&mut bytes.clone(), version).unwrap(), Vec::new());
        decoded.encode(&mut again, version).unwrap();
        assert_eq!(decoded.compute_size(version).unwrap(), again.len(), "{api:?} {version}");
        assert_eq!(Ours::decode(&mut Bytes::from(again.clone()), version).unwrap(), decoded, "{api:?} {version}");
        // In a sample, any byte but 0 stands for true, and a tagged field may have its default, which is not written.
        let is_same = |(own, read): (&u8, &u8)| own == read || *own == 1 && *read > 1;
        let drops_a_tag = again.len() < bytes.len() && api == ApiKey::ApiVersions;
        assert!(
            drops_a_tag || again.len() == bytes.len() && again.iter().zip(&bytes).all(is_same),
            "{api:?} {version}"
        );
        assert!(
            (0..bytes.len()).all(|end| Ours::decode(&mut bytes.slice(..end), version).is_err()),
            "{api:?} {version}"
        );
        if version <= Theirs::VERSIONS.max {
            // Our types have more fields, so each line that `kafka-protocol`'s type prints must also be in our output.
            let (all, fewer) =
                (format!("{decoded:#?}"), format!("{:#?}", Theirs::decode(&mut bytes.clone(), version).unwrap()));
            let mut lines = all.lines();
            assert!(fewer.lines().all(|line| lines.any(|own| own == line)), "{api:?} {version}: {all}\n{fewer}");
        }
    }
}

#[test]
fn bodies_are_written_as_they_were_read_and_have_the_values_of_kafka_protocol() {
    macro_rules! each {
        ($($api:ident $request:ident $response:ident,)*) => {$(
            compare::<ours::$request, theirs::$request>(ApiKey::$api, true);
            compare::<ours::$response, theirs::$response>(ApiKey::$api, false);
        )*};
    }
    each! {
        AddRaftVoter AddRaftVoterRequest AddRaftVoterResponse,
        ApiVersions ApiVersionsRequest ApiVersionsResponse,
        BrokerHeartbeat BrokerHeartbeatRequest BrokerHeartbeatResponse,
        DeleteGroups DeleteGroupsRequest DeleteGroupsResponse,
        DescribeLogDirs DescribeLogDirsRequest DescribeLogDirsResponse,
        DescribeShareGroupOffsets DescribeShareGroupOffsetsRequest DescribeShareGroupOffsetsResponse,
        ListOffsets ListOffsetsRequest ListOffsetsResponse,
        ReadShareGroupStateSummary ReadShareGroupStateSummaryRequest ReadShareGroupStateSummaryResponse,
        ShareAcknowledge ShareAcknowledgeRequest ShareAcknowledgeResponse,
        ShareFetch ShareFetchRequest ShareFetchResponse,
        TxnOffsetCommit TxnOffsetCommitRequest TxnOffsetCommitResponse,
        WriteShareGroupState WriteShareGroupStateRequest WriteShareGroupStateResponse,
        WriteTxnMarkers WriteTxnMarkersRequest WriteTxnMarkersResponse,
    }
}

#[test]
fn a_share_fetch_response_has_the_same_bytes_without_copying_its_records() {
    let mut shared = 0;
    for (version, seed) in (1..=2).flat_map(|version| (0..20).map(move |seed| (version, seed))) {
        let mut response =
            ShareFetchResponse::decode(&mut body(ApiKey::ShareFetch, version, false, seed), version).unwrap();
        let mut records = Vec::new();
        for partition in response.responses.iter_mut().flat_map(|topic| &mut topic.partitions) {
            let pieces = vec![Bytes::from(vec![records.len() as u8; 5_000]), Bytes::from(vec![9; 6_000])];
            partition.records = Some(pieces.concat().into());
            records.push(pieces);
        }
        let mut expected = vec![0, 0, 0, 7, 0];
        response.encode(&mut expected, version).unwrap();
        response
            .responses
            .iter_mut()
            .flat_map(|topic| &mut topic.partitions)
            .for_each(|p| p.records = Some(Bytes::new()));
        let pieces = encode_share_fetch(version, 7, &response, &records).unwrap();
        assert_eq!(pieces.concat(), super::prefixed(&expected));
        for given in records.iter().flatten() {
            assert!(pieces.iter().any(|piece| piece.as_ptr() == given.as_ptr()));
            shared += 1;
        }
    }
    assert!(shared > 0);
}
