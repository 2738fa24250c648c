//! `write_and_read` stands for your code, with any Kafka client.

use bellwether_testing::{Broker, Error, Fault, Until};

use crate::tests::write_and_read;

#[test]
fn the_producer_retries() -> Result<(), Error> {
    let kafka = Broker::builder().topic("orders").verify().start()?;
    let fault = kafka.fault(Fault::error("NOT_ENOUGH_REPLICAS").api("Produce").times(2))?;
    assert_eq!(write_and_read(kafka.address(), "one"), "one");
    kafka.wait(Until::struck(&fault, 2))
}
