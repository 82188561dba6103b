package main

import (
	"net"
	"net/rpc"
)

// forwarding carries writes from a follower to the leader, which hashicorp/raft leaves to the application. The calls
// of all clients share one net/rpc connection, and return once the leader has applied the write.
type forwarding struct {
	address string
	// leader is nil unless this node forwards its writes.
	leader *rpc.Client
}

// Leader is the service that receives forwarded writes. net/rpc requires exported names.
type Leader struct {
	write func(record []byte) error
}

func (l *Leader) Write(record []byte, _ *struct{}) error {
	return l.write(record)
}

func (f *forwarding) listen(write func(record []byte) error) error {
	if err := rpc.Register(&Leader{write}); err != nil {
		return err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	f.address = listener.Addr().String()
	go rpc.Accept(listener)
	return nil
}

// connect forwards later writes to the address, or ends forwarding if that is empty.
func (f *forwarding) connect(address string) (err error) {
	if f.leader != nil {
		err, f.leader = f.leader.Close(), nil
	}
	if err == nil && address != "" {
		f.leader, err = rpc.Dial("tcp", address)
	}
	return err
}

func (f *forwarding) write(record []byte) error {
	return f.leader.Call("Leader.Write", record, nil)
}
