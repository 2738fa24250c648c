//! Tests of messages as trees, over every API and version.

mod bodies;

use bellwether_wire::sample::{self, SampleRng};
use bellwether_wire::tree::{self, Part, RequestTree, ResponseTree, Role};
use bellwether_wire::{ApiKey, decode_request, decode_response, served};
use bytes::Bytes;

/// REQUEST_TIMED_OUT, as in `Refusals.java`.
const ERROR: i16 = 7;

/// Random requests of every API and version.
fn requests(each: u64) -> impl Iterator<Item = (ApiKey, i16, Bytes, SampleRng)> {
    let all =
        ApiKey::iter().flat_map(|api| tree::versions(api).into_iter().flatten().map(move |version| (api, version)));
    all.flat_map(move |(api, version)| {
        (0..each).map(move |seed| {
            let mut rng = SampleRng::new(seed);
            (api, version, sample::request(api, version, &mut rng).unwrap().into(), rng)
        })
    })
}

fn prefixed(frame: &[u8]) -> Bytes {
    [&(frame.len() as u32).to_be_bytes(), frame].concat().into()
}

fn frame_of(response: &ResponseTree) -> Bytes {
    Bytes::from(response.write().concat()).slice(4..)
}

#[test]
fn every_request_is_refused_as_kafka_refuses_it() {
    let bytes = |hex: &str| -> Bytes {
        (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap()).collect()
    };
    if std::env::var_os("BELLWETHER_REWRITE").is_some() {
        let hex = |frame: Bytes| frame.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat();
        let lines = requests(1).map(|(api, version, frame, _)| format!("{api:?} {version} {}\n", hex(frame)));
        return std::fs::write("tests/tree/refusals.txt", lines.collect::<String>()).unwrap();
    }
    let mut recorded = include_str!("refusals.txt").lines();
    for (api, version, ..) in requests(1) {
        let words: Vec<_> = recorded.next().unwrap().split(' ').collect();
        let request = RequestTree::read(&bytes(words[2])).unwrap();
        assert_eq!((request.exchange.api, request.exchange.version), (api, version));
        let header = &[0, 0, 0, 1, 0][..4 + api.response_header_version(version) as usize];
        let mut kafkas =
            ResponseTree::read(request.exchange, &[prefixed(&[header, &bytes(words[3])].concat())]).unwrap();
        match (api, version) {
            // A fetch fails as a whole only with an error of its session, which has no results (`SessionErrorContext`).
            (ApiKey::Fetch, 7..) => {
                kafkas.body.set_int("session_id", 0);
                kafkas.body.retain("responses", |_| false);
            }
            // Kafka repeats the request's topics below the error, with nothing about them.
            (ApiKey::ListPartitionReassignments, _) => kafkas.body.retain("topics", |_| false),
            _ => {}
        }
        assert_eq!(frame_of(&request.refusal(ERROR)), frame_of(&kafkas), "{api:?} {version}");
    }
}

#[test]
fn every_version_that_is_served_can_be_read() {
    for (api, version) in ApiKey::iter().flat_map(|api| (0..30).map(move |version| (api, version))) {
        assert!(!served(api, version) || tree::versions(api).unwrap().contains(&version), "{api:?} {version}");
    }
}

#[test]
fn messages_are_written_as_they_were_read_in_any_pieces() {
    for (api, version, frame, mut rng) in requests(10) {
        let request = RequestTree::read(&frame).unwrap();
        assert_eq!(request.write(), frame, "{api:?} {version}");
        let response = prefixed(&sample::response(api, version, &mut rng).unwrap());
        let pieces: Vec<_> = response.chunks(1 + rng.below(40)).map(|piece| response.slice_ref(piece)).collect();
        assert_eq!(
            ResponseTree::read(request.exchange, &pieces).unwrap().write().concat(),
            response,
            "{api:?} {version}"
        );
    }
}

#[test]
fn fetched_batches_are_not_copied() {
    let mut batches = 0;
    for (api, version, frame, mut rng) in requests(3).filter(|(api, ..)| *api == ApiKey::Fetch) {
        let original = [prefixed(&sample::response(api, version, &mut rng).unwrap())];
        let response = ResponseTree::read(RequestTree::read(&frame).unwrap().exchange, &original).unwrap();
        let partitions = response.body.structs("responses").flat_map(|topic| topic.structs("partitions"));
        for records in partitions.flat_map(|partition| partition.bytes("records")) {
            assert!(original[0].as_ptr_range().contains(&records.as_ptr()));
            assert!(response.write().iter().any(|piece| piece.as_ptr() == records.as_ptr()));
            batches += 1;
        }
    }
    assert!(batches > 10);
}

#[test]
fn any_part_can_be_taken_out_of_a_request_and_failed_alone() {
    let names = |part: &Part| (part.text(Role::Topic).unwrap_or_default().to_owned(), part.partition());
    let mut divided = 0;
    for (api, version, frame, mut rng) in requests(10) {
        let mut request = RequestTree::read(&frame).unwrap();
        let mut parts = request.parts();
        if parts.len() < 2 || !request.exchange.has_errors_by_part() {
            continue;
        }
        let at = rng.below(parts.len());
        request.retain_parts((0..parts.len()).map(|other| other != at));
        let chosen = parts.remove(at);
        assert_eq!(RequestTree::read(&request.write()).unwrap().parts(), parts, "{api:?} {version}");

        let mut response = ResponseTree::blank(request.exchange);
        response.fail(&[(chosen.clone(), ERROR)]);
        assert_eq!(response.parts().iter().map(names).collect::<Vec<_>>(), [names(&chosen)], "{api:?} {version}");
        if chosen.partition().is_some() || !tree::can_name(api, Role::Partition) {
            assert_eq!(response.errors(), [ERROR], "{api:?} {version}");
            response.fail(&[(chosen, 3)]);
            assert_eq!(response.errors(), [3], "{api:?} {version}: a result is replaced");
            divided += 1;
        }
        if served(api, version) {
            decode_request(request.write()).unwrap();
            decode_response(api, version, frame_of(&response)).unwrap();
        }
    }
    assert!(divided > 500, "{divided}");
}

#[test]
fn damaged_messages_cause_no_panic() {
    for (api, version, frame, mut rng) in requests(20) {
        let intact = RequestTree::read(&frame).unwrap();
        let (mut request, mut response) = (frame.to_vec(), sample::response(api, version, &mut rng).unwrap());
        sample::mutate(&mut request, &mut rng);
        sample::mutate(&mut response, &mut rng);
        if let Ok(request) = RequestTree::read(&request.into()) {
            ResponseTree::read(request.exchange, &request.refusal(ERROR).write()).unwrap();
        }
        if let Ok(mut response) = ResponseTree::read(intact.exchange, &[prefixed(&response)]) {
            response.fail(&intact.parts().into_iter().map(|part| (part, ERROR)).collect::<Vec<_>>());
            ResponseTree::read(intact.exchange, &response.write()).unwrap();
        }
    }
}

#[test]
fn a_request_with_too_many_elements_is_rejected() {
    let groups = |count: usize| {
        let body = [(count as u32).to_be_bytes().to_vec(), vec![0; 2 * count]].concat();
        RequestTree::read(&sample::frame(ApiKey::DeleteGroups, 0, &body).into()).is_ok()
    };
    assert_eq!((groups(250_000), groups(250_001)), (true, false));
}
