(ns dev.ariadne.checker.knossos.history
  "A history is a vector of events. Each is a map with :process, :type, :f and :value, and optionally :index and :time.
  The type is :invoke for a request, and then :ok (it succeeded), :fail (it had no effect) or :info (it crashed, so it
  is indeterminate). To read a file that Jepsen wrote:

    (clojure.edn/read-string {:default (fn [_ op] op)} (slurp file))

  An :info from a process without an open operation, such as a nemesis, is not an operation. A process may continue
  after a crash, and the crashed operation stays open to the end.")

(set! *unchecked-math* :warn-on-boxed)

(defn- refuse [^long place op what]
  (throw (IllegalArgumentException.
          (str "event " place ": process " (pr-str (:process op)) " " what))))

(defn index
  "Returns the history with an :index in every event. Existing indices are kept if every event has one."
  [history]
  (if (every? :index history)
    (vec history)
    (vec (map-indexed #(assoc %2 :index %1) history))))

(defn pairs
  "Returns [[invoked completed] …], the position of each invocation and that of its completion or nil."
  [history]
  (loop [place 0, events (seq history), open {}, ended (sorted-map)]
    (if events
      (let [op      (first events)
            process (:process op)
            asked   (open process)]
        (case (:type op)
          :invoke     (if asked
                        (refuse place op "invokes while its last operation is open")
                        (recur (inc place) (next events) (assoc open process place) (assoc ended place nil)))
          (:ok :fail) (if asked
                        (recur (inc place) (next events) (dissoc open process) (assoc ended asked place))
                        (refuse place op "completes an operation that it never invoked"))
          :info       (recur (inc place) (next events) (dissoc open process)
                             (if asked (assoc ended asked place) ended))
          (refuse place op (str "has the :type " (pr-str (:type op)) ", not :invoke, :ok, :fail or :info"))))
      (vec ended))))

(defn outcomes
  "Returns the numbers of operations as {:succeeded n, :failed n, :indeterminate n}."
  [history]
  (let [types (frequencies (map :type history))
        known {:succeeded (:ok types 0), :failed (:fail types 0)}]
    (assoc known :indeterminate (reduce - (:invoke types 0) (vals known)))))

(defn complete
  "Copies results into invocations. The invocation of an :ok operation gets the value of its completion, such as the
  result of a read. For a failed operation, a missing value is copied in either direction, and the invocation gets
  :fails? true. A crashed operation is unchanged."
  [history]
  (let [history (vec history)]
    (reduce (fn [known [invoked completed]]
              (let [asked  (history invoked)
                    end    (when completed (history completed))
                    value  (if (some? (:value end)) (:value end) (:value asked))]
                (case (:type end)
                  :ok   (-> known
                            (assoc-in [invoked :value] value)
                            (assoc-in [completed :value] value))
                  :fail (-> known
                            (update invoked assoc :fails? true :value (if (some? (:value asked)) (:value asked) value))
                            (assoc-in [completed :value] value))
                  known)))
            history
            (pairs history))))

(defn operations
  "Returns the operations that did not fail, in order of invocation, as {:invoke op, :called position, :ok op or nil,
  :returned position or nil}. Values are filled in by complete, and positions count from 0."
  [history]
  (let [known (complete (index history))]
    (into []
          (keep (fn [[invoked completed]]
                  (let [asked (known invoked)
                        end   (when completed (known completed))]
                    (when-not (:fails? asked)
                      (cond-> {:invoke asked, :called invoked}
                        (= :ok (:type end)) (assoc :ok end, :returned completed))))))
          (pairs known))))
