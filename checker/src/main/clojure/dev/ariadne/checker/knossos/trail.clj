(ns dev.ariadne.checker.knossos.trail
  "Records how a search reached a configuration. A trail is a number, and 0 is the empty trail. Adding an operation
  returns a new trail, and one trail may be extended in several ways."
  (:import (java.util Arrays)))

(set! *unchecked-math* :warn-on-boxed)

(definterface Trail
  (^long add [^long trail ^long op])
  (^long last [^long trail])
  (path [^long trail]))

;; Keeps only the last operation. The trail is its number plus one.
(deftype LastOnly []
  Trail
  (add [_ _ op] (inc op))
  (last [_ trail] (dec trail))
  (path [_ _] []))

;; Keeps all operations. Trail i extends trail befores[i] with ops[i]. Trail 0 is its own predecessor.
(deftype Whole [^:unsynchronized-mutable ^ints befores
                ^:unsynchronized-mutable ^ints ops
                ^:unsynchronized-mutable ^long size]
  Trail
  (add [_ trail op]
    (when (= size (alength ops))
      (set! befores (Arrays/copyOf befores (int (* 2 size))))
      (set! ops (Arrays/copyOf ops (int (* 2 size)))))
    (aset befores size (int trail))
    (aset ops size (int op))
    (set! size (inc size))
    (dec size))
  (last [_ trail] (long (aget ops trail)))
  (path [_ trail]
    (let [^ints befores befores
          ^ints ops     ops]
      (loop [trail trail, path ()]
        (if (zero? trail)
          (vec path)
          (recur (long (aget befores trail)) (conj path (aget ops trail))))))))

(defn trails
  "Returns a store of trails. If whole? is true it keeps complete paths, which costs memory."
  [whole?]
  (if whole?
    (Whole. (int-array 64) (doto (int-array 64) (aset 0 (int -1))) 1)
    (LastOnly.)))
