// Runs one hashicorp/raft node for the benchmark. It implements BenchNode of ../protocol.ts, over the protocol of
// tools/raft-node/node-process.ts, and exits at the end of its standard input.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime/debug"
	"sync"
)

type request struct {
	ID     int
	Method string
	Params json.RawMessage
}

type response struct {
	ID     int    `json:"id"`
	Result any    `json:"result"`
	Error  string `json:"error,omitempty"`
}

func main() {
	var n node
	var outputLock sync.Mutex
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var req request
		if input.Decode(&req) != nil {
			return
		}
		go func() {
			result, err := execute(&n, req)
			res := response{ID: req.ID, Result: result}
			if err != nil {
				res.Error = err.Error()
			}
			outputLock.Lock()
			defer outputLock.Unlock()
			if output.Encode(res) != nil {
				os.Exit(1)
			}
		}()
	}
}

func execute(n *node, req request) (any, error) {
	switch req.Method {
	case "open":
		return nil, withParams(req, n.open)
	case "status":
		return n.status(), nil
	case "fill":
		return nil, withParams(req, n.fill)
	case "startLoad":
		return nil, withParams(req, n.startLoad)
	case "stopLoad":
		return n.load.stop(), nil
	case "snapshot":
		return n.snapshot()
	case "add":
		return nil, withParams(req, n.add)
	case "collectGarbage":
		debug.FreeOSMemory()
		return nil, nil
	}
	return nil, fmt.Errorf("unknown method %q", req.Method)
}

func withParams[Params any](req request, method func(Params) error) error {
	var params Params
	if err := json.Unmarshal(req.Params, &params); err != nil {
		return err
	}
	return method(params)
}
