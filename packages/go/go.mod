module bellwether

go 1.21
