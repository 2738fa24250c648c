//! Starts a broker, prints its process id and the milliseconds to ready, and waits to be killed.

#[cfg(test)]
mod example;
#[cfg(test)]
mod registry;
#[cfg(test)]
mod report;
#[cfg(test)]
mod tests;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let began = std::time::Instant::now();
    let broker = bellwether_testing::Broker::start()?;
    println!("{} {}", broker.pid(), began.elapsed().as_millis());
    std::io::read_to_string(std::io::stdin())?;
    Ok(())
}
